// Connects the live cells to the reader's saved work.
import { isPresenting } from "../page/presenting";
import { progressFile } from "../saved-work/data/store";
import { AddedCells } from "../saved-work/live/added-cells";
import { showConflicts } from "../saved-work/live/conflicts";
import { offerEarlierVersions } from "../saved-work/live/earlier-versions";
import { syncEdits } from "../saved-work/live/edits";
import { keepFindings } from "../saved-work/live/findings";
import { Session } from "../saved-work/live/session";
import { addShareButtons } from "../saved-work/live/share";
import { SharedCode } from "../saved-work/live/shared-code";
import { keepVerdicts } from "../saved-work/live/verdicts";
import { readWorkData } from "../saved-work/ui";
import type { Editors } from "./editors";
import type { Notebook } from "./notebook";
import type { Runner } from "./runner";
import { offerWayOut } from "./way-out";

const SLOW_MS = 3000;

export const session = new Session(window.book.work.store, window.book.work.page);
const data = readWorkData()!;

export const loadProgress = (): string => progressFile(session.store.solved);

/** Saves only what is newly solved, because another tab may have reset the rest. */
export function saveProgress(text: string, before: string | null): void {
  // Running the book's solution doesn't solve the exercise.
  if (data.isSolutions) return;
  const solvedIn = (file: string): string[] => (JSON.parse(file) as { solved: string[] }).solved;
  const known = before === null ? [] : solvedIn(before);
  session.store.markSolved(solvedIn(text).filter((id) => !known.includes(id)));
}

export async function restoreWork(notebook: Notebook, editors: Editors, runner: Runner): Promise<void> {
  const added = new AddedCells(notebook, editors, session, data.tasks);
  let opening: Promise<unknown> = Promise.resolve();
  addShareButtons(notebook, added);
  keepFindings(notebook, session);
  syncEdits(notebook, session, added, (cell) => { opening = Promise.all([opening, editors.open(cell)]); });
  showConflicts(notebook, session);
  if (isPresenting) offerEarlierVersions(notebook, session);
  keepVerdicts(notebook, session, data.exercises);
  session.refresh();
  announceSlowCells(notebook);
  offerWayOut(notebook, session);
  await Promise.all([opening, new SharedCode(notebook, runner, session, added).open()]);
}

function announceSlowCells(notebook: Notebook): void {
  const { cells } = session;
  for (const cell of notebook.cells) {
    const tags = notebook.tagsOf(cell);
    const statedSeconds = Number(/^takes-(\d+)-s$/m.exec(tags.join("\n"))?.[1] ?? 0);
    const milliseconds = cells.get(cell.key)?.milliseconds ?? 1000 * statedSeconds;
    if (milliseconds) cell.showStatus(`Takes about ${Math.round(milliseconds / 1000)} s`);
  }
  notebook.on("result", (cell, { ok, milliseconds }) => {
    if (ok && milliseconds > SLOW_MS) session.update(cell.key, (work) => ({ ...work, milliseconds }));
  });
}
