// Tells a reader that a screen runs their code, which its words don't describe, and offers the book's.
import { element } from "../dom";
import type { LiveCell } from "../live/cell";
import { replaceEdit } from "../saved-work/live/edits";
import { workButton } from "../saved-work/ui";
import type { Chapter } from "./scene";

/** @param onRestore Is called once the cell and its design have the book's code again. */
export function editedNotice(chapter: Chapter, cell: LiveCell, text: string, onRestore: () => void): HTMLElement {
  const { notebook, runner, session } = chapter;
  const restore = (): void => {
    for (const edited of notebook.editsBehind(cell)) replaceEdit(session, edited, edited.original);
    // Otherwise the cells would get their code only after this.
    session.refresh();
    if (notebook.isStale(cell)) runner.run(cell);
    onRestore();
  };
  return element("p", { className: "edited" }, `${text} `, workButton("Restore the original", restore));
}
