// Keeps the cells that give a game away closed until the reader wins it or asks. LearnerNotebook.cs marks them.
import * as vscode from "vscode";
import type { ExplanationState, HideOutputs } from "../contract";
import type { CellAnswer } from "./answers";
import { codeCells, idOf, isCode, markersOf, rangeOf } from "./cells";
import { gameExplainedBy } from "./lesson-answers";
import { isError } from "./outputs";

type Answers = Record<string, CellAnswer>;

/** The tags of a cell whose code stays folded in an open explanation. */
const FOLDING_TAGS = ["hide-input", "output-first"];

/** An open explanation is saved like a prediction that the reader skipped, under a key that no cell has. */
export const explanationKey = (game: string): string => `explanation:${game}`;

export const explanationOf = (notebook: vscode.NotebookDocument, game: string): vscode.NotebookCell[] =>
  notebook.getCells().filter((cell) => gameExplainedBy(cell) === game);

export function explanationStateOf(text: vscode.NotebookCell, answers: Answers): ExplanationState | undefined {
  const game = gameExplainedBy(text);
  if (game === undefined) return undefined;
  if (!isClosed(text, answers)) return "open";
  const textAbove = text.notebook.getCells().slice(0, text.index).findLast((cell) => !isCode(cell));
  return textAbove && gameExplainedBy(textAbove) === game ? "hidden" : "offered";
}

export function isClosed(cell: vscode.NotebookCell, answers: Answers): boolean {
  const game = gameExplainedBy(cell);
  return game !== undefined && answers[explanationKey(game)] === undefined;
}

/** VS Code can't hide a code cell, so an explanation's code starts folded. This unfolds that of the open ones. */
export async function showExplainingCode(notebook: vscode.NotebookDocument, answers: Answers): Promise<void> {
  const open = codeCells(notebook).filter((cell) => gameExplainedBy(cell) !== undefined && !isClosed(cell, answers));
  const ranges = open.filter((cell) => !staysFolded(cell)).map(rangeOf);
  if (ranges.length === 0) return;
  await vscode.commands.executeCommand("notebook.cell.expandCellInput", { ranges, document: notebook.uri });
}

/**
 * Has the notebook's frames hide the outputs of its closed explanations. VS Code's commands can't, because those that
 * collapse and expand an output act on the selected cell, whichever one they're given.
 * @param unanswered The cells of a lesson whose saved results would give a prediction away, which are hidden too.
 */
export function hideClosedOutputs(
  notebook: vscode.NotebookDocument, answers: Answers, unanswered: vscode.NotebookCell[],
): void {
  // The error of a cell that another one needs refers the reader to it.
  const resultsOf = (cells: vscode.NotebookCell[]): string[] =>
    cells.flatMap((cell) => cell.outputs).filter((output) => !isError(output)).map(idOf);
  const closed = codeCells(notebook).filter((cell) => isClosed(cell, answers));
  const message: HideOutputs = { hidden: resultsOf(closed), unanswered: resultsOf(unanswered) };
  const channel = vscode.notebooks.createRendererMessaging("fundamentals.text");
  const editors = vscode.window.visibleNotebookEditors.filter((editor) => editor.notebook === notebook);
  for (const editor of editors) void channel.postMessage(message, editor);
}

const staysFolded = (cell: vscode.NotebookCell): boolean =>
  FOLDING_TAGS.some((tag) => markersOf(cell).tags?.includes(tag));
