// Shows how far a running cell has got, in its status bar, which is neither saved nor announced by a screen reader.
import * as vscode from "vscode";
import { NOTEBOOK_TYPE } from "./cells";

const texts = new WeakMap<vscode.NotebookCell, string>();
const changed = new vscode.EventEmitter<void>();

/** Null takes the text away. */
export function showActivity(cell: vscode.NotebookCell, text: string | null): void {
  if (text === (texts.get(cell) ?? null)) return;
  if (text === null) texts.delete(cell);
  else texts.set(cell, text);
  changed.fire();
}

export function addActivity(): vscode.Disposable {
  return vscode.notebooks.registerNotebookCellStatusBarItemProvider(NOTEBOOK_TYPE, {
    onDidChangeCellStatusBarItems: changed.event,
    provideCellStatusBarItems(cell) {
      const text = texts.get(cell);
      return text ? new vscode.NotebookCellStatusBarItem(text, vscode.NotebookCellStatusBarAlignment.Left) : undefined;
    },
  });
}
