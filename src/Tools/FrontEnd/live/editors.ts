// Opens an editor in a cell when the reader asks for one, and keeps it in step with the cell's code.
import { isTouchDevice } from "../browser";
import { openAround, required } from "../dom";
import type { CellEditor } from "../editor/main";
import { onSingleClick } from "../saved-work/ui";
import type { LiveCell } from "./cell";
import { createScheduler, languageOf } from "./language";
import type { Notebook } from "./notebook";
import type { QueryScheduler } from "./query-scheduler";

interface OpenOptions {
  /** Where to put the cursor, in characters from the start. */
  at?: number;
  focus?: boolean;
  /** Whether to bring the cursor into view. */
  scrolls?: boolean;
}

export class Editors {
  readonly #notebook: Notebook;
  readonly #scheduler: QueryScheduler;
  readonly #editors = new Map<LiveCell, CellEditor>();

  constructor(notebook: Notebook) {
    this.#notebook = notebook;
    this.#scheduler = createScheduler(notebook);
    notebook.forEachCell((cell) => this.#listen(cell));
    notebook.on("edit", (cell) => this.#follow(cell));
    notebook.on("remove", (cell) => this.#close(cell));
  }

  async open(cell: LiveCell, { at, focus, scrolls }: OpenOptions = {}): Promise<void> {
    openAround(cell.codeBlock);
    const { CellEditor } = await import("../editor/main");
    const editor = this.#editors.get(cell) ?? new CellEditor({
      parent: cell.codeBlock, text: cell.code, label: `Code of ${cell.name}`, kinds: highlightedNames(),
      language: languageOf(cell, this.#notebook, this.#scheduler),
      changed: (code) => this.#notebook.setCode(cell, code),
    });
    this.#editors.set(cell, editor);
    showEditor(cell, true);
    if (at !== undefined) editor.moveCursor(at);
    if (focus) editor.focus();
    if (scrolls) editor.scrollToCursor();
  }

  /** Opens and focuses the cell's editor, and scrolls to where the reader left the cursor. */
  async reveal(cell: LiveCell): Promise<void> {
    await this.open(cell, { focus: true, scrolls: true });
  }

  #close(cell: LiveCell): void {
    this.#editors.get(cell)?.destroy();
    this.#editors.delete(cell);
    showEditor(cell, false);
  }

  #follow(cell: LiveCell): void {
    this.#editors.get(cell)?.setText(cell.code);
    // The edit may have fixed errors in the cells below. Each is checked again when it gets the focus.
    const { cells } = this.#notebook;
    for (const below of cells.slice(cells.indexOf(cell) + 1)) this.#editors.get(below)?.clearDiagnostics();
  }

  #listen(cell: LiveCell): void {
    cell.editButton.addEventListener("click", () => void this.open(cell, { focus: true }));
    // saved-work/live/edits.ts puts the book's code back.
    onSingleClick(cell.undoButton, () => {
      this.#close(cell);
      cell.editButton.focus();
    });
    // The editor never sees the shortcuts for Run, and its popups would cover the output.
    cell.root.addEventListener("keydown", ({ key, ctrlKey, metaKey, shiftKey }) => {
      if (key === "Enter" && (ctrlKey || metaKey || shiftKey)) this.#editors.get(cell)?.closePopups();
    }, { capture: true });
    required(cell.codeBlock, "pre").addEventListener("beforematch", () => showEditor(cell, false));
    required(cell.codeBlock, "pre").addEventListener("click", (event) => {
      // Selecting text isn't a click, and scrolling with a finger shouldn't bring up a keyboard.
      if (getSelection()?.toString() || isTouchDevice()) return;
      void this.open(cell, { at: offsetOf(required(cell.codeBlock, "code"), event), focus: true });
    });
  }
}

/**
 * Switches between the editor and the plain code. The browser's search can't see the lines that an editor hasn't
 * rendered, so the plain code stays searchable while it is hidden, and takes the editor's place to show a match.
 */
function showEditor(cell: LiveCell, isShown: boolean): void {
  const plain = required(cell.codeBlock, "pre");
  cell.codeBlock.classList.toggle("open", isShown);
  if (isShown) plain.setAttribute("hidden", "until-found");
  else plain.removeAttribute("hidden");
}

/** The types and methods that the page has highlighted, so that the editor can use the same colors. */
function highlightedNames(): Map<string, string> {
  const names = [...document.querySelectorAll(".code .t, .code .m")];
  return new Map(names.map((name) => [name.textContent, name.className === "t" ? "typeName" : "method"]));
}

function offsetOf(code: Element, { clientX, clientY }: MouseEvent): number {
  const caret = caretAt(clientX, clientY);
  if (!caret || !code.contains(caret.offsetNode)) return 0;
  const before = document.createRange();
  before.setStart(code, 0);
  before.setEnd(caret.offsetNode, caret.offset);
  return before.toString().length;
}

function caretAt(x: number, y: number): { offsetNode: Node; offset: number } | null {
  if (document.caretPositionFromPoint) return document.caretPositionFromPoint(x, y);
  // WebKit may have only this older method.
  const range = document.caretRangeFromPoint(x, y);
  return range && { offsetNode: range.startContainer, offset: range.startOffset };
}
