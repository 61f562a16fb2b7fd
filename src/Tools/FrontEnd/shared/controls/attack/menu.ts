// A small dialog over the picture. It stays inside its panel, which is the one area that every host keeps on show.
import { element } from "../../../dom";
import type { Point } from "./board";

/** Between the menu and the pointer or the picture's edge, in pixels. */
const MARGIN = 8;

export class Menu {
  readonly root = element("div", { className: "menu", role: "dialog", hidden: true, tabIndex: -1 });

  /** @param onClose Is told whether the focus was in the menu, and so needs a new place. */
  constructor(private readonly onClose: (hadFocus: boolean) => void) {
    this.root.addEventListener("keydown", (event) => this.#press(event));
  }

  get isOpen(): boolean {
    return !this.root.hidden;
  }

  /** @param at A point of the window. Without one, the menu is a strip over the picture's title. */
  open(title: string, items: HTMLElement[], at?: Point): void {
    this.root.ariaLabel = title;
    this.root.replaceChildren(element("p", { ariaHidden: "true" }, title), ...items);
    this.root.hidden = false;
    this.root.classList.toggle("strip", !at);
    this.root.style.left = this.root.style.top = "0";
    if (at) this.#place(at);
    items[0]?.focus({ preventScroll: true });
    document.addEventListener("pointerdown", this.#closeIfOutside, true);
  }

  close(): void {
    if (!this.isOpen) return;
    const hadFocus = this.root.matches(":focus-within");
    this.root.hidden = true;
    document.removeEventListener("pointerdown", this.#closeIfOutside, true);
    this.onClose(hadFocus);
  }

  readonly #closeIfOutside = (event: Event): void => {
    if (!event.composedPath().includes(this.root)) this.close();
  };

  #place(at: Point): void {
    const { root } = this;
    const area = root.parentElement!;
    const box = area.getBoundingClientRect();
    // The presenter view scales its slides.
    const scale = box.width / area.offsetWidth;
    const wantedLeft = (at.x - box.left) / scale + MARGIN;
    const wantedTop = (at.y - box.top) / scale + MARGIN;
    const lowestBottom = Math.min(area.offsetHeight, (innerHeight - box.top) / scale);
    root.style.left = `${Math.max(0, Math.min(wantedLeft, area.offsetWidth - root.offsetWidth - MARGIN))}px`;
    root.style.top = `${Math.max(0, Math.min(wantedTop, lowestBottom - root.offsetHeight))}px`;
  }

  #press(event: KeyboardEvent): void {
    // A presenter's remote has no Escape.
    if (event.key === "PageDown" || event.key === "PageUp") return this.close();
    // The page would turn, and VS Code would take a letter for a command.
    if (!event.ctrlKey && !event.metaKey) event.stopPropagation();
    const items = [...this.root.querySelectorAll<HTMLElement>("button, pre")];
    const position = items.indexOf(event.target as HTMLElement);
    const step = { ArrowDown: 1, ArrowUp: -1, ArrowRight: 1, ArrowLeft: -1, Tab: event.shiftKey ? -1 : 1 }[event.key];
    if (event.key === "Escape") this.close();
    else if (step) items.at((position + step) % items.length)?.focus();
    else return;
    event.preventDefault();
  }
}
