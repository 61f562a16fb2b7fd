// Says where in an open notebook a round starts, for the Course view and for Next round.
import type * as vscode from "vscode";
import { headingsOf, isCode, isOwnLesson, keyOf, textOf } from "./cells";
import { type CellRole, gameAfter, startOfRound } from "./games";
import { startsGame } from "./lesson-files";
import { isGamePanel } from "./outputs";
import { originalOf } from "./workspace";

/** Finds the first cell of the round whose game has this key. */
export function findRound(
  context: vscode.ExtensionContext, notebook: vscode.NotebookDocument, key: string,
): number | undefined {
  const game = indexOf(notebook, key);
  return game < 0 ? undefined : startOfRound(rolesIn(context, notebook), game);
}

/** Finds the first cell of the round after that one. */
export function findNextRound(
  context: vscode.ExtensionContext, notebook: vscode.NotebookDocument, key: string,
): number | undefined {
  const [roles, current] = [rolesIn(context, notebook), indexOf(notebook, key)];
  const next = current < 0 ? undefined : gameAfter(roles, current);
  return next === undefined ? undefined : startOfRound(roles, next);
}

const indexOf = (notebook: vscode.NotebookDocument, key: string): number =>
  notebook.getCells().findIndex((cell) => keyOf(cell) === key);

function rolesIn(context: vscode.ExtensionContext, notebook: vscode.NotebookDocument): CellRole[] {
  // A game that answers a prediction has no output until it has run.
  const published = originalOf(context, notebook)?.cells.filter(({ isGame }) => isGame).map(({ key }) => key) ?? [];
  return notebook.getCells().map((cell) => {
    if (!isCode(cell)) return headingsOf(cell).length > 0 ? "heading" : "text";
    const isKnownGame = isOwnLesson(notebook) ? startsGame(textOf(cell)) : published.includes(keyOf(cell));
    return isKnownGame || cell.outputs.some(isGamePanel) ? "game" : "code";
  });
}
