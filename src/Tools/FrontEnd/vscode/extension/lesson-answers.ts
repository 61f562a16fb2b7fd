// Decides what a lesson hides. `init` folds a chapter's answers into its text, but a lesson arrives as it was written.
import type * as vscode from "vscode";
import { hasResult, headingsOf, isCode, isOwnLesson, markersOf, textOf } from "./cells";
import { startsGame } from "./lesson-files";

const PREDICT = /^\*\*Predict\.\*\*/m;
const requested = new WeakSet<vscode.NotebookCell>();

export const asksForPrediction = (cell: vscode.NotebookCell): boolean => !isCode(cell) && PREDICT.test(textOf(cell));

export function noteRequest(cells: vscode.NotebookCell[]): void {
  for (const cell of cells) requested.add(cell);
}

/** A lesson's saved outputs are its author's, so they count only once the reader has run their cell. */
export const hasReadersResult = (cell: vscode.NotebookCell): boolean =>
  hasResult(cell) && (!isOwnLesson(cell.notebook) || requested.has(cell));

/** Gets the ID of the game that a cell explains. */
export function gameExplainedBy(cell: vscode.NotebookCell): string | undefined {
  const { explains, tags } = markersOf(cell);
  if (explains !== undefined || !tags?.includes("explanation") || !isOwnLesson(cell.notebook)) return explains;
  const above = cell.notebook.getCells().slice(0, cell.index);
  return above.findLast((each) => isCode(each) && startsGame(textOf(each)))?.metadata.id as string | undefined;
}

/** Finds the predicted cell whose answer this cell of a lesson is, or starts with. */
export function predictionAnsweredBy(cell: vscode.NotebookCell): vscode.NotebookCell | undefined {
  if (!isOwnLesson(cell.notebook)) return undefined;
  const above = cell.notebook.getCells().slice(0, cell.index);
  const start = above.findLast((each) => headingsOf(each).length > 0 || asksForPrediction(each));
  if (!start || !asksForPrediction(start)) return undefined;
  const section = [...above.slice(start.index), cell];
  const hasEnded = section.some((each) => markersOf(each).tags?.includes("after-answer"));
  return hasEnded ? undefined : section.find((each) => markersOf(each).answer);
}
