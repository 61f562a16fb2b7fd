// Opens an editor in a cell when the reader asks for one, and keeps it in step with the cell's code.
import type { EditorView } from "@codemirror/view";
import { required } from "../dom";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";

export class Editors {
  readonly #notebook: Notebook;
  readonly #views = new Map<LiveCell, EditorView>();

  constructor(notebook: Notebook) {
    this.#notebook = notebook;
    notebook.forEachCell((cell) => this.#listen(cell));
    notebook.on("edit", (cell) => this.#follow(cell));
    notebook.on("remove", (cell) => this.#close(cell));
  }

  /** Opens the cell's editor, with the cursor `at` characters from the start, and optionally focuses it. */
  async open(cell: LiveCell, { at = 0, focus = false } = {}): Promise<void> {
    cell.codeBlock.closest("details")?.setAttribute("open", "");
    const { open } = await import("../editor/main");
    const view = this.#views.get(cell) ?? open({
      parent: cell.codeBlock, text: cell.code, at, label: `Code of ${cell.name}`, kinds: highlightedNames(),
      changed: (code) => this.#notebook.setCode(cell, code),
    });
    this.#views.set(cell, view);
    cell.codeBlock.classList.add("open");
    if (focus) view.focus();
  }

  #close(cell: LiveCell): void {
    this.#views.get(cell)?.destroy();
    this.#views.delete(cell);
    cell.codeBlock.classList.remove("open");
  }

  // As an ordinary change, so that Ctrl+Z brings back what was there.
  #follow(cell: LiveCell): void {
    const view = this.#views.get(cell);
    if (!view || view.state.doc.toString() === cell.code) return;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: cell.code } });
  }

  #listen(cell: LiveCell): void {
    cell.editButton.addEventListener("click", () => void this.open(cell, { focus: true }));
    cell.undoButton.addEventListener("click", () => {
      this.#close(cell);
      this.#notebook.setCode(cell, cell.original);
      cell.editButton.focus();
    });
    required(cell.codeBlock, "pre").addEventListener("click", (event) => {
      // Selecting text isn't a click, and scrolling with a finger shouldn't bring up a keyboard.
      if (getSelection()?.toString() || matchMedia("(pointer: coarse)").matches) return;
      void this.open(cell, { at: offsetOf(required(cell.codeBlock, "code"), event), focus: true });
    });
  }
}

/** The types and methods that the page has highlighted, so that the editor can use the same colors. */
function highlightedNames(): Map<string, string> {
  const names = [...document.querySelectorAll(".code .t, .code .m")];
  return new Map(names.map((name) => [name.textContent, name.className === "t" ? "typeName" : "method"]));
}

function offsetOf(code: Element, { clientX, clientY }: MouseEvent): number {
  const caret = document.caretPositionFromPoint?.(clientX, clientY);
  if (!caret || !code.contains(caret.offsetNode)) return 0;
  const before = document.createRange();
  before.setStart(code, 0);
  before.setEnd(caret.offsetNode, caret.offset);
  return before.toString().length;
}
