// The presenter view has no menu, so each cell has a button that goes through its discarded and typed-over code.
import type { LiveCell } from "../../live/cell";
import type { Notebook } from "../../live/notebook";
import { codeIn, discardedIn } from "../data/discarded";
import { withCode } from "../data/model";
import { workButton } from "../ui";
import { baseOf, replaceEdit } from "./edits";
import type { Session } from "./session";

export function offerEarlierVersions(notebook: Notebook, session: Session): void {
  notebook.forEachCell((cell) => {
    const offer = workButton("", () => showNextVersion(session, cell), { className: "quiet earlier", hidden: true });
    cell.undoButton.before(offer);
    session.onRefresh(() => {
      offer.hidden = versionsOf(session, cell).every((code) => code === cell.code);
      offer.textContent = cell.isEdited ? "Bring other changes back" : "Bring my changes back";
    });
  });
}

/** Newest first. */
function versionsOf({ store, page }: Session, cell: LiveCell): string[] {
  return [...new Set(discardedIn(store).flatMap((discarded) => codeIn(discarded, { page, cell: cell.key }) ?? []))];
}

/** The versions stay listed, and the current edit joins them, so the button comes round to every one. */
function showNextVersion(session: Session, cell: LiveCell): void {
  const versions = versionsOf(session, cell);
  const index = versions.indexOf(cell.code);
  const next = versions[(index + 1) % versions.length]!;
  if (index < 0) replaceEdit(session, cell, next);
  else session.update(cell.key, (work) => withCode(work, baseOf(cell), next, cell.code));
}
