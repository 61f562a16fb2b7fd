// What all screens of an episode share: a story, borrowed cells of the chapter, a lesson and a way on.
import { button, type Content, element } from "../dom";
import type { LiveCell } from "../live/cell";
import type { Editors } from "../live/editors";
import type { Notebook } from "../live/notebook";
import type { Runner } from "../live/runner";
import type { Session } from "../saved-work/live/session";
import type { Html, Screen } from "./contract";

/** The live chapter that an episode is a view of. */
export interface Chapter {
  notebook: Notebook;
  runner: Runner;
  editors: Editors;
  session: Session;
}

export const cellOf = ({ notebook }: Chapter, key: string): LiveCell =>
  notebook.cells.find((cell) => cell.key === key)!;

export const prose = (className: string, innerHTML: Html = ""): HTMLElement => element("div", { className, innerHTML });

export function heading(label: string, title: string, ...text: Content[]): HTMLElement {
  const kind = element("p", { className: "kind" }, label);
  return element("header", {}, kind, element("h1", { tabIndex: -1 }, title), ...text);
}

/** A screen with nothing to win. The others extend it. */
export class Scene {
  readonly root: HTMLElement;
  protected readonly after = element("div", { className: "after" });
  readonly #lesson = element("div", { className: "lesson", role: "status", tabIndex: -1 });
  readonly #next: HTMLElement;
  /** Where each borrowed cell belongs in the chapter. */
  readonly #places = new Map<HTMLElement, Comment>();

  /** @param label Says what kind of screen this is. */
  constructor(protected readonly screen: Screen, protected readonly chapter: Chapter, label: string, goOn: () => void) {
    this.#next = button(screen.next, goOn, { className: "go-on", hidden: true });
    this.after.append(this.#lesson, this.#next);
    const story = heading(label, screen.title, prose("story", screen.story));
    this.root = element("section", { className: `screen ${screen.kind}` }, story, this.after);
  }

  get isExplained(): boolean {
    return !this.#next.hidden;
  }

  /** Call it once `root` is on the page. */
  open(): void {
    if (this.screen.kind === "work") this.after.before(prose("listings", this.screen.listings));
    else this.borrow(this.screen.cell, "shown");
    this.explain(true);
  }

  close(): void {
    for (const [cell, place] of this.#places) {
      cell.classList.remove("shown", "editable");
      place.replaceWith(cell);
    }
    this.root.remove();
  }

  /** Gives the answer away. */
  reveal(): void {
    this.explain(true);
  }

  /** Shows or hides the lesson, with the button that leads on. */
  protected explain(isExplained: boolean): void {
    if (isExplained === this.isExplained) return;
    const hadFocus = this.after.matches(":focus-within");
    this.root.classList.toggle("explained", isExplained);
    this.#lesson.innerHTML = isExplained ? this.screen.lesson : "";
    this.#next.hidden = !isExplained;
    // The buttons that help have just gone.
    if (hadFocus && isExplained) this.#lesson.focus({ preventScroll: true });
  }

  /** Moves a cell of the chapter here, to show its result or to edit its code. */
  protected borrow(key: string, use: "shown" | "editable"): LiveCell {
    const cell = cellOf(this.chapter, key);
    if (!this.#places.has(cell.root)) {
      const place = document.createComment(key);
      cell.root.replaceWith(place);
      this.#places.set(cell.root, place);
    }
    this.after.before(cell.root);
    cell.root.classList.add(use);
    // In the chapter, it may wait for a prediction or for another game.
    for (const part of [cell.root, cell.outputs]) part.classList.remove("folded");
    for (const chart of cell.root.querySelectorAll(".chart")) chart.dispatchEvent(new Event("move"));
    void window.book.adopt(cell.root);
    return cell;
  }
}
