// Keeps the rounds that the reader has won or fixed with the other answers, under keys that no cell has.
import type * as vscode from "vscode";
import { type Feat, FEATS } from "../../shared/controls/feats";
import type { PanelKey } from "../contract";
import { readAnswers, saveAnswer, TICK_PREFIX } from "./answers";
import { isOurs } from "./cells";
import { answersOf, guarded } from "./notebook-answers";

const roundKey = ([cell, panel]: PanelKey): string => `${TICK_PREFIX}${cell}:${panel}`;

export function featsIn(notebook: vscode.NotebookDocument, round: PanelKey): Feat[] {
  const saved = isOurs(notebook) ? answersOf(notebook)[roundKey(round)] : undefined;
  return FEATS.filter((feat) => saved?.[feat] === true);
}

/** Reads the feats in all of a cell's panels, given the full path of a notebook that may be closed. */
export function featsOfCell(notebook: string, cell: string): Feat[] {
  const answers = Object.entries(guarded(() => readAnswers(notebook)) ?? {});
  const ticks = answers.filter(([key]) => key.startsWith(`${TICK_PREFIX}${cell}:`));
  return FEATS.filter((feat) => ticks.some(([, tick]) => tick[feat] === true));
}

export function saveFeat(notebook: vscode.NotebookDocument, round: PanelKey, feat: Feat): void {
  // A cell without an ID gets another key each time that its notebook opens.
  const hasId = notebook.getCells().some(({ metadata }) => metadata.id === round[0]);
  if (!isOurs(notebook) || !hasId || featsIn(notebook, round).includes(feat)) return;
  guarded(() => saveAnswer(notebook.uri.fsPath, roundKey(round), { [feat]: true }));
}
