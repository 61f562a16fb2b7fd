import { element } from "../../dom";
import type { GlossaryEntry } from "./terms";

const edgePx = 8;

/** One tooltip for all terms. As WCAG 1.4.13 requires, it can be hovered, stays open and closes on Escape. */
export class DefinitionTooltip {
  readonly #tooltip = element(
    "span", { id: "term-definition", className: "definition", role: "tooltip", hidden: true });
  #term: HTMLElement | undefined;

  constructor() {
    (document.querySelector("main") ?? document.body).append(this.#tooltip);
    this.#tooltip.addEventListener("pointerleave", (event) => this.#onLeave(event));
    document.addEventListener("keydown", ({ key }) => { if (key === "Escape") this.#hide(); });
    document.addEventListener("pointerdown", ({ target }) => { if (!this.#contains(target)) this.#hide(); });
    addEventListener("resize", () => { if (this.#term) this.#place(this.#term); });
  }

  attach(term: HTMLElement, entry: GlossaryEntry): void {
    const show = () => this.#show(term, entry);
    term.addEventListener("pointerenter", ({ pointerType }) => { if (pointerType !== "touch") show(); });
    term.addEventListener("pointerleave", (event) => this.#onLeave(event));
    term.addEventListener("focus", show);
    term.addEventListener("click", show);
    term.addEventListener("blur", () => {
      if (this.#term === term && !this.#tooltip.matches(":hover")) this.#hide();
    });
  }

  #contains(target: EventTarget | null): boolean {
    return target instanceof Node && (this.#tooltip.contains(target) || this.#term?.contains(target) === true);
  }

  #onLeave({ pointerType, relatedTarget }: PointerEvent): void {
    if (pointerType === "touch" || document.activeElement === this.#term) return;
    if (!this.#contains(relatedTarget)) this.#hide();
  }

  #show(term: HTMLElement, entry: GlossaryEntry): void {
    this.#hide();
    this.#term = term;
    const aliases = entry.aliases.length > 0 ? ` (also ${entry.aliases.join(", ")})` : "";
    this.#tooltip.replaceChildren(element("strong", {}, entry.term), `${aliases}: ${entry.definition}`);
    this.#tooltip.hidden = false;
    term.setAttribute("aria-describedby", this.#tooltip.id);
    this.#place(term);
  }

  #hide(): void {
    this.#term?.removeAttribute("aria-describedby");
    this.#term = undefined;
    this.#tooltip.hidden = true;
  }

  // The tooltip touches the term, so that the pointer can move onto it without leaving both.
  #place(term: HTMLElement): void {
    const lines = [...term.getClientRects()];
    const [first, last] = [lines[0], lines.at(-1)];
    if (!first || !last) return;
    const { offsetWidth: width, offsetHeight: height, style } = this.#tooltip;
    const isAbove = last.bottom + height > innerHeight && first.top > height;
    const left = Math.min((isAbove ? first : last).left, document.documentElement.clientWidth - width - edgePx);
    style.left = `${scrollX + Math.max(edgePx, left)}px`;
    style.top = `${scrollY + (isAbove ? first.top - height + 1 : last.bottom - 1)}px`;
  }
}
