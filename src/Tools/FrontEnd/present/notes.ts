// A step's notes: its cells' advice for the host, and the prose that isn't on the screen.
import { element } from "../dom";
import type { Block } from "./model";
import type { Step } from "./steps";

const WINDOW_STYLES = `
:root { color-scheme: light dark; }
body { max-width: 42em; margin: 1em auto; padding: 0 1em; font: 20px/1.45 system-ui, sans-serif; }
h1 { font-size: 1em; opacity: 0.7; }
.advice { padding-left: 0.7em; white-space: pre-line; border-left: 4px solid #c77700; }
`;

export function notesOf({ blocks, ending, notes }: Step<Block>): Element[] {
  const advice = new Set([...blocks, ...ending, ...notes].flatMap(({ owner }) => owner.dataset.note ?? []));
  return [...[...advice].map((text) => element("p", { className: "advice" }, text)),
    ...notes.flatMap((block) => block.elements()).map(copyOf)];
}

function copyOf(prose: Element): Element {
  const copy = prose.cloneNode(true) as Element;
  for (const each of [copy, ...copy.querySelectorAll("*")]) {
    each.classList.remove("offstage");
    each.removeAttribute("id");
  }
  for (const link of copy.querySelectorAll("a")) link.target = "_blank";
  return copy;
}

/** A window for the host's own screen. It has no scripts, because the deck writes it. */
export class NotesWindow {
  #window: Window | null = null;

  constructor(private readonly onKey: (event: KeyboardEvent) => void) {
    addEventListener("pagehide", () => this.#window?.close());
  }

  /** Says whether the browser allowed it. */
  open(): boolean {
    if (this.#window?.closed === false) {
      this.#window.focus();
      return true;
    }
    const page = (this.#window = window.open("", "", "popup,width=760,height=640"))?.document;
    if (!page) return false;
    page.title = `Notes: ${document.title}`;
    page.documentElement.lang = document.documentElement.lang;
    page.head.append(element("style", {}, WINDOW_STYLES));
    page.addEventListener("keydown", this.onKey);
    return true;
  }

  show(title: string, step: Step<Block>): void {
    if (this.#window?.closed !== false) return;
    const notes = notesOf(step);
    const content = notes.length > 0 ? notes : ["No notes on this step."];
    this.#window.document.body.replaceChildren(element("h1", {}, title), ...content);
  }
}
