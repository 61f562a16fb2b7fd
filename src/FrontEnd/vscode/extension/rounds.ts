// Keeps the rounds that the reader has won or fixed with the other answers, under keys that no cell has.
import type * as vscode from "vscode";
import { type Feat, FEATS } from "../../shared/controls/feats";
import type { PanelKey } from "../contract";
import { saveAnswer } from "./answers";
import { isOurs } from "./cells";
import { answersOf, guarded } from "./text-cells";

const roundKey = ([cell, panel]: PanelKey): string => `round:${cell}:${panel}`;

export function featsIn(notebook: vscode.NotebookDocument, round: PanelKey): Feat[] {
  const saved = isOurs(notebook) ? answersOf(notebook)[roundKey(round)] : undefined;
  return FEATS.filter((feat) => saved?.[feat] === true);
}

export function saveFeat(notebook: vscode.NotebookDocument, round: PanelKey, feat: Feat): void {
  // A cell without an ID gets another key each time that its notebook opens.
  const hasId = notebook.getCells().some(({ metadata }) => metadata.id === round[0]);
  if (!isOurs(notebook) || !hasId || featsIn(notebook, round).includes(feat)) return;
  guarded(() => saveAnswer(notebook.uri.fsPath, roundKey(round), { [feat]: true }));
}
