// What surrounds every step: the section's title, the footer's buttons, the notes and the list of sections.
import { button, element, required } from "../dom";
import { confirmedButton } from "../saved-work/ui";
import type { Deck } from "./deck";
import { discardEdits } from "./edits";
import { type Commands, DIRECTIONS, keyListener } from "./keys";
import type { Memory } from "./memory";
import type { Block } from "./model";
import { notesOf, NotesWindow } from "./notes";
import type { Step } from "./steps";

const KEYS = [
  ["→, Page Down or Space", "Next"], ["←, Page Up or Shift + Space", "Back"],
  ["Shift + →", "Skip the rest of a diagram or vote"], ["Home, End", "The first or last step"],
  ["←, → after Page Down", "Move the step's slider"],
  ["V", "Type the show of hands"], ["N", "Show the notes"], ["W", "Open the notes in a window"], ["S", "Open this list"],
  ["F", "Full screen"], ["B or .", "Blank the screen"], ["Escape", "Leave a field or editor, then the presentation"],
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

/** A timer's step repeats its heading, so only a heading's first step starts a section. */
function sectionsOf(steps: Step<Block>[]): Section[] {
  const headings = new Set(steps.flatMap(({ blocks }) => blocks).filter(({ kind }) => kind === "heading"));
  return [...headings].filter((heading) => heading.elements()[0]!.matches("h1, h2")).map((heading) => ({
    title: titleOf(heading.elements()[0]!),
    start: steps.findIndex(({ blocks }) => blocks.includes(heading)),
  }));
}

export class Frame implements Commands {
  readonly #sections: Section[];
  readonly #title = element("h2", { className: "running-title" });
  readonly #note = element("div", { className: "host-note", role: "status" });
  readonly #notesWindow: NotesWindow;
  readonly #noteButton = button("Notes", () => this.toggleNotes(), { ariaKeyShortcuts: "N" });
  readonly #skipButton = button("Skip", () => this.deck.skip(1), { ariaLabel: "Skip the rest of this step" });
  readonly #beats = element("span", { className: "beats" });
  readonly #counter = element("span", { className: "counter", role: "status" });
  readonly #progress = element("div", { className: "progress" });
  readonly #dialog = element("dialog", { className: "sections", ariaLabel: "Sections and keys" });
  #shownIndex = -1;

  constructor(private readonly deck: Deck, private readonly article: HTMLElement, private readonly memory: Memory) {
    this.#sections = sectionsOf(deck.steps);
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
    const onKey = keyListener(deck, article, this);
    document.addEventListener("keydown", onKey);
    document.addEventListener("click", () => this.setBlank(false));
    this.#notesWindow = new NotesWindow(onKey);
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
    this.#noteButton.hidden = notesOf(this.deck.step).length === 0;
    this.#showNotes(false);
    this.#fillNotesWindow();
  }

  toggleNotes(): void {
    this.#showNotes(this.#note.textContent === "");
  }

  openNotesWindow(): void {
    if (this.#notesWindow.open()) this.#fillNotesWindow();
    else this.#note.replaceChildren("The browser blocked the window. Allow pop-ups for this page, and press W again.");
  }

  setBlank(isBlank: boolean): boolean {
    const { classList } = document.body;
    return classList.contains("blank") !== classList.toggle("blank", isBlank);
  }

  toggleFullScreen(): void {
    // A browser refuses if the key was pressed in the window with the notes.
    (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen()).catch(() => {});
  }

  openSections(): void {
    this.#dialog.showModal();
    this.#sectionButtons[this.#sections.findLastIndex(({ start }) => start <= this.deck.index)]?.focus();
  }

  steerSections(event: KeyboardEvent): boolean {
    if (!this.#dialog.open) return false;
    const index = this.#sectionButtons.findIndex((each) => each === document.activeElement);
    const direction = /^(Page|Arrow)/.test(event.key) ? DIRECTIONS[event.key] : undefined;
    // The key may come from the window with the notes, where the browser wouldn't press the button.
    const picks = event.key === "Enter" && index >= 0;
    if (direction) this.#sectionButtons[Math.max(0, index + direction)]?.focus();
    if (picks) this.#sectionButtons[index]!.click();
    if (direction || picks) event.preventDefault();
    return true;
  }

  leave(): void {
    location.assign(location.pathname + this.#fragment);
  }

  get #sectionButtons(): HTMLButtonElement[] {
    return [...this.#dialog.querySelectorAll<HTMLButtonElement>("li > button")];
  }

  /** Links to the step's place in the book. Its end is where it belongs, because it may begin with code from further up. */
  get #fragment(): string {
    const { steps, index } = this.deck;
    const idOf = (block: Block): string =>
      block.owner.id || block.elements().map((each) => each.id || each.querySelector("[id]")?.id)[0] || "";
    const id = steps.slice(0, index + 1).flatMap(({ blocks }) => blocks).map(idOf).findLast(Boolean);
    return id && index > 0 ? `#${id}` : "";
  }

  #showNotes(isShown: boolean): void {
    this.#note.replaceChildren(...isShown ? notesOf(this.deck.step) : []);
    this.#noteButton.ariaExpanded = String(isShown);
    // It may scroll.
    this.#note.tabIndex = isShown ? 0 : -1;
  }

  #fillNotesWindow(): void {
    this.#notesWindow.show(`${this.#counter.textContent} · ${this.#title.textContent}`, this.deck.step);
  }

  #startOver(): void {
    discardEdits();
    this.memory.clear();
    location.replace("?present");
  }

  #fillDialog(): void {
    const items = this.#sections.map(({ title, start }) => element("li", {}, button(title, () => {
      this.#dialog.close();
      this.deck.goTo(start);
    })));
    const keys = KEYS.flatMap(([key = "", action = ""]) => [element("dt", {}, key), element("dd", {}, action)]);
    const question = "Clear this chapter's votes, timers and edits, and go back to the first step?";
    const buttons = element("div", {},
      confirmedButton("Start over", question, () => this.#startOver()), button("Close", () => this.#dialog.close()));
    this.#dialog.append(element("ul", {}, ...items), element("dl", {}, ...keys), buttons);
  }
}
