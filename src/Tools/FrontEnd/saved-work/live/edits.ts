// Saves edits as the reader types, and shows the saved ones, including those made in other tabs.
import type { LiveCell } from "../../live/cell";
import type { Notebook } from "../../live/notebook";
import { forgetTypedOver, keepTypedOver } from "../data/discarded";
import { activeEdit, type Base, withCode } from "../data/model";
import { Typing } from "../data/typing-over";
import { onSingleClick } from "../ui";
import { aboutAction, discardWork } from "../undoing";
import type { AddedCells } from "./added-cells";
import type { Session } from "./session";

export function baseOf(cell: LiveCell): Base {
  return { hash: cell.data?.hash ?? "", code: cell.original };
}

/** Puts other code in a cell, and keeps the reader's edit under Recently discarded. */
export function replaceEdit(session: Session, cell: LiveCell, code: string): void {
  discardWork(session.store, `Removed your changes to ${cell.name.toLowerCase()}`,
    () => session.update(cell.key, (work) => withCode(work, baseOf(cell), code, cell.code)));
}

/** @param restored Called when saved code has been put into a cell. */
export function syncEdits(
  notebook: Notebook,
  session: Session,
  added: AddedCells,
  restored: (cell: LiveCell) => void,
): void {
  const known = new WeakMap<LiveCell, string>();
  const typings = new WeakMap<LiveCell, Typing>();
  const keepIfTypedOver = (cell: LiveCell, previous: string): void => {
    if (!typings.has(cell)) typings.set(cell, new Typing(cell.original));
    const place = { page: session.page, cell: cell.key };
    forgetTypedOver(session.store, place, cell.code);
    const code = typings.get(cell)!.lostBy(previous, cell.code);
    if (code === undefined) return;
    const work = added.withPosition(cell, { edit: { code, base: baseOf(cell) } });
    keepTypedOver(session.store, aboutAction(`Typed over ${cell.name.toLowerCase()}`), { ...place, work });
  };
  notebook.on("edit", (cell) => {
    const previous = known.get(cell) ?? cell.original;
    if (cell.code === previous) return;
    known.set(cell, cell.code);
    session.update(cell.key, (work) => added.withPosition(cell, withCode(work, baseOf(cell), cell.code, previous)));
    keepIfTypedOver(cell, previous);
  });
  notebook.forEachCell((cell) => onSingleClick(cell.undoButton, () => replaceEdit(session, cell, cell.original)));
  session.onRefresh(() => {
    const { cells } = session;
    for (const cell of notebook.cells) {
      const code = activeEdit(cells.get(cell.key) ?? {}, baseOf(cell))?.code ?? cell.original;
      if (code === cell.code) continue;
      known.set(cell, code);
      typings.delete(cell);
      notebook.setCode(cell, code);
      if (cell.isEdited) restored(cell);
    }
  });
}
