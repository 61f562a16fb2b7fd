// One code cell on the page: its code, buttons, status line and outputs.
import type { CellData } from "../contract";
import { type Content, element, required } from "../dom";
import { hash } from "../shared/hash";

export class LiveCell {
  readonly key: string;
  /** What the page and error messages call it, such as "Cell 7". */
  readonly name: string;
  /** The book's code, which is empty for a cell that the reader added. */
  readonly original: string;
  /** The book's outputs, before any chart was drawn. */
  readonly originalOutputs: string;
  /** The row of buttons under the code. */
  readonly tools: HTMLElement;
  readonly codeBlock: HTMLElement;
  readonly runButton = element("button", { type: "button", className: "run" });
  readonly editButton = element("button", { type: "button", className: "edit" }, "Edit");
  readonly undoButton = element("button", { type: "button", className: "undo", hidden: true }, "Undo changes");

  readonly #status = element("span", { className: "state", role: "status" });
  // It changes several times a second, so it stays outside the status, which a screen reader announces.
  readonly #activity = element("span", { className: "activity" });
  readonly #text: HTMLElement;
  readonly #highlighted: string;
  #hash: string;
  #isQueued = false;
  #isRedrawing = false;

  /**
   * @param root The `.cell` element.
   * @param data What the book says about the cell, or undefined if the reader added it.
   */
  constructor(readonly root: HTMLElement, readonly data: CellData | undefined) {
    this.key = root.dataset.key!;
    // The browser may have translated the label by now.
    this.name = root.id.startsWith("cell-") ? root.id.replace("cell-", "Cell ") : root.ariaLabel!;
    this.tools = required(root, ".tools");
    this.codeBlock = required(root, ".code");
    this.#text = required(this.codeBlock, "code");
    this.#highlighted = this.#text.innerHTML;
    this.original = this.code;
    this.originalOutputs = root.querySelector(".outputs")?.innerHTML ?? "";
    this.#hash = data?.hash ?? "";
    this.editButton.ariaLabel = `Edit ${this.name}`;
    this.undoButton.ariaLabel = `Undo changes to ${this.name}`;
    this.tools.append(this.runButton, this.#status, this.#activity, this.undoButton, this.editButton);
    this.isQueued = false;
  }

  get code(): string {
    return this.#text.textContent;
  }

  /** Use Notebook.setCode, which also tells the rest of the page. */
  set code(code: string) {
    if (code === this.original) this.#text.innerHTML = this.#highlighted;
    else this.#text.textContent = code;
    this.#hash = this.isEdited ? hash(code) : this.data?.hash ?? "";
    this.undoButton.hidden = !this.isEdited || !this.data;
  }

  /** Changes whenever the code does. */
  get hash(): string {
    return this.#hash;
  }

  get isEdited(): boolean {
    return this.code !== this.original;
  }

  get isExercise(): boolean {
    return this.root.closest(".exercise") !== null;
  }

  get outputs(): HTMLElement {
    return this.root.querySelector(":scope > .outputs") ?? this.root.appendChild(
      element("div", { className: "outputs", role: "group", ariaLabel: `Output of ${this.name}` }));
  }

  /** Whether the reader has asked for a run that hasn't ended. */
  get isQueued(): boolean {
    return this.#isQueued;
  }

  set isQueued(isQueued: boolean) {
    this.#isQueued = isQueued;
    this.#updateButton();
  }

  /** Whether the cell is running by itself, because an edit has made its result stale. */
  set isRedrawing(isRedrawing: boolean) {
    this.#isRedrawing = isRedrawing;
    this.#updateButton();
  }

  /** Whether its button stops it. */
  get isBusy(): boolean {
    return this.#isQueued || this.#isRedrawing;
  }

  showStatus(...content: Content[]): void {
    this.#status.replaceChildren(...content);
    this.showActivity(null);
  }

  /** Shows how far the cell's run has got, in place of the status and until that changes. */
  showActivity(text: string | null): void {
    this.#activity.textContent = text;
  }

  link(): HTMLAnchorElement {
    return element("a", { href: `#${this.root.id}` }, this.name);
  }

  #updateButton(): void {
    this.runButton.textContent = this.isBusy ? "Stop" : "Run";
    this.runButton.ariaLabel = `${this.runButton.textContent} ${this.name}`;
    this.runButton.classList.toggle("stop", this.isBusy);
  }
}
