// Marks an out-of-date result in the output itself, because a folded cell has no status bar.
import { button, element } from "../../dom";
import type { StaleRequest, StaleResult } from "../contract";

const MARK = "course-stale";
const STYLES = `
  .${MARK} {
    margin: 0 0 0.5em; padding: 0.3em 0.7em; font-family: var(--vscode-font-family); white-space: normal;
    background: var(--vscode-inputValidation-warningBackground);
    border-left: 3px solid var(--vscode-editorWarning-foreground);
  }
  .${MARK} button {
    padding: 0; font: inherit; color: var(--vscode-textLink-foreground); text-decoration: underline;
    background: none; border: 0; cursor: pointer;
  }
  .${MARK} ~ *, .output_container:has(.${MARK}) ~ .output_container > * { opacity: 0.55; }`;

export class StaleMarks {
  #results: StaleResult[] = [];
  // VS Code draws an output only when it comes into view, and its renderer then replaces the element's children.
  readonly #observer = new MutationObserver(() => this.#addMissing());

  constructor(private readonly send: (request: StaleRequest) => void) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLES);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  }

  show(results: StaleResult[]): void {
    this.#results = results;
    for (const mark of document.querySelectorAll(`.${MARK}`)) {
      const isStale = results.some(({ outputId }) => outputId === mark.parentElement!.id);
      if (!isStale) mark.remove();
    }
    this.#addMissing();
    if (results.length > 0) this.#observer.observe(document.body, { childList: true, subtree: true });
    else this.#observer.disconnect();
  }

  #addMissing(): void {
    for (const { key, outputId } of this.#results) {
      const output = document.getElementById(outputId);
      if (output && !output.querySelector(`:scope > .${MARK}`)) output.prepend(this.#markOf(key));
    }
  }

  #markOf(cell: string): HTMLElement {
    return element("p", { className: MARK },
      element("strong", {}, "Out of date."), " This result is from before your edit. ",
      button("Update it", () => this.send({ type: "update", cell })));
  }
}
