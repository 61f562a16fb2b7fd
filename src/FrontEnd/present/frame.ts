// What surrounds every step: the section's title, the footer's buttons, the host note and the list of sections.
import { button, element, required } from "../dom";
import type { Deck } from "./deck";
import type { Commands } from "./keys";

const KEYS = [
  ["→ or Page Down", "Next"], ["← or Page Up", "Back"], ["Shift + →", "Skip the rest of a diagram or vote"],
  ["V", "Type the show of hands"], ["N", "Show the host note"], ["S", "Open this list"], ["F", "Full screen"],
  ["Escape", "Leave a field or editor, then the presentation"],
];

interface Section {
  title: string;
  /** The index of its first step. */
  start: number;
}

function titleOf(heading: Element): string {
  return [...heading.childNodes].filter((node) => !(node instanceof Element && node.matches(".anchor")))
    .map(({ textContent }) => textContent).join("").trim();
}

export class Frame implements Commands {
  readonly #sections: Section[];
  readonly #title = element("h2", { className: "running-title" });
  readonly #note = element("p", { className: "host-note", role: "status" });
  readonly #noteButton = button("Note", () => this.toggleNote(), { ariaKeyShortcuts: "N" });
  readonly #skipButton = button("Skip", () => this.deck.skip(1), { ariaLabel: "Skip the rest of this step" });
  readonly #beats = element("span", { className: "beats" });
  readonly #counter = element("span", { className: "counter", role: "status" });
  readonly #progress = element("div", { className: "progress" });
  readonly #dialog = element("dialog", { className: "sections", ariaLabel: "Sections and keys" });
  #shownIndex = -1;

  constructor(private readonly deck: Deck, private readonly article: HTMLElement) {
    this.#sections = deck.steps.flatMap(({ blocks }, start) => blocks.filter(({ kind }) => kind === "heading")
      .flatMap((block) => block.elements()).filter((heading) => heading.matches("h1, h2"))
      .map((heading) => ({ title: titleOf(heading), start })));
    const chapter = element("h1", {}, this.#sections[0]?.title ?? document.title);
    const footer = element("div", { className: "deck-bar" }, this.#progress, chapter,
      this.#beats, this.#skipButton, this.#noteButton,
      button("Sections", () => this.openSections(), { ariaHasPopup: "dialog", ariaKeyShortcuts: "S" }),
      button("Full screen", () => this.toggleFullScreen(), { ariaKeyShortcuts: "F" }),
      required(document, ".bar .theme"),
      button("Leave", () => this.leave(), { ariaKeyShortcuts: "Escape" }),
      button("‹", () => deck.move(-1), { className: "turn", ariaLabel: "Back" }), this.#counter,
      button("›", () => deck.move(1), { className: "turn", ariaLabel: "Next" }));
    article.before(this.#title);
    article.after(this.#note, footer, this.#dialog);
    this.#fillDialog();
  }

  render(): void {
    const { index, beat, beatCount, steps } = this.deck;
    this.#beats.textContent = beatCount > 1 ? `${beat + 1} of ${beatCount}` : "";
    this.#skipButton.hidden = beatCount === 1;
    if (!document.activeElement?.checkVisibility() || document.activeElement === document.body) this.article.focus();
    if (index === this.#shownIndex) return;
    this.#shownIndex = index;
    this.#title.textContent = this.#sections.findLast(({ start }) => start <= index)?.title ?? document.title;
    this.#counter.textContent = `${index + 1} / ${steps.length}`;
    this.#progress.style.width = `${100 * (index + 1) / steps.length}%`;
    this.#noteButton.hidden = this.#noteText === "";
    this.#showNote(false);
  }

  toggleNote(): void {
    this.#showNote(this.#note.textContent === "");
  }

  toggleFullScreen(): void {
    void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());
  }

  openSections(): void {
    this.#dialog.showModal();
  }

  leave(): void {
    const hasEdits = this.article.querySelector(".undo:not([hidden])") !== null;
    if (!hasEdits || confirm("Leave the presentation? Its edits aren't saved.")) location.assign(location.pathname);
  }

  get #noteText(): string {
    return [...new Set(this.deck.step.blocks.map(({ owner }) => owner.dataset.note))].filter(Boolean).join("\n");
  }

  #showNote(isShown: boolean): void {
    this.#note.textContent = isShown ? this.#noteText : "";
    this.#noteButton.ariaExpanded = String(isShown);
  }

  #fillDialog(): void {
    const items = this.#sections.map(({ title, start }) => element("li", {}, button(title, () => {
      this.#dialog.close();
      this.deck.goTo(start);
    })));
    const keys = KEYS.flatMap(([key = "", action = ""]) => [element("dt", {}, key), element("dd", {}, action)]);
    this.#dialog.append(element("ul", {}, ...items), element("dl", {}, ...keys), button("Close", () => this.#dialog.close()));
  }
}
