// The Run button, its keyboard shortcuts, and when the engine starts and ends.
import { isTouchDevice } from "../browser";
import { openAround } from "../dom";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";
import type { Runner } from "./runner";
import type { VerdictScrolling } from "./verdict-scrolling";

export function addRunControls(notebook: Notebook, runner: Runner, verdicts: VerdictScrolling): void {
  notebook.forEachCell((cell) => {
    cell.runButton.addEventListener("click", () => {
      if (cell.isBusy) return runner.stop();
      runner.run(cell);
      window.book.askGuess(cell.root);
      verdicts.follow(cell);
    });
    // Captured, because the editor has its own meaning for Ctrl+Enter.
    cell.root.addEventListener("keydown", (event) => runOnShortcut(cell, event), { capture: true });
  });
  // A folded cell can fail out of sight, when it runs because another cell depends on it.
  notebook.on("result", (cell, { ok, unsupported }) => {
    if (!ok && !unsupported) openAround(cell.codeBlock);
    // A result above its code is out of sight while the reader edits.
    if (cell.isQueued && cell.root.matches(".output-first")) cell.outputs.scrollIntoView({ block: "nearest" });
    cell.root.dispatchEvent(new CustomEvent("cellresult", { bubbles: true, detail: { isRequested: cell.isQueued } }));
  });
  document.addEventListener("focusin", ({ target }) => {
    // The engine takes hundreds of megabytes, so a phone waits for a run.
    if (!isTouchDevice() && (target as Element).closest(".cm-editor, .guess")) runner.warmUp();
  });
  // A result that was hidden during an edit hasn't followed it.
  document.addEventListener("unfolded", () => runner.redraw());
  // The back/forward cache would keep the engine's memory. After Back, it starts again as on a first visit.
  addEventListener("pagehide", () => runner.stop({ restarts: false }));

  function runOnShortcut(cell: LiveCell, event: KeyboardEvent): void {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey || event.shiftKey)) return;
    if ((event.target as Element).closest(".guess, .cm-search")) return;
    event.preventDefault();
    event.stopPropagation();
    runner.run(cell);
    const isAsking = window.book.askGuess(cell.root);
    if (event.shiftKey && !isAsking) focusCellAfter(cell);
    verdicts.follow(cell);
  }

  function focusCellAfter(cell: LiveCell): void {
    const below = notebook.cells.slice(notebook.cells.indexOf(cell) + 1);
    const next = below.find(({ root }) => !root.matches(".folded"))?.runButton;
    if (next) openAround(next);
    next?.focus({ preventScroll: verdicts.appliesTo(cell) });
  }
}
