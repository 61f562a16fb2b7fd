// Replaces a notebook's file without losing the reader's version. One replacement of their work runs at a time.
import { basename } from "node:path";
import * as vscode from "vscode";
import { replaceFile } from "./kept-versions";
import { notebookTabs } from "./reopening";
import type { Sessions } from "./sessions";

const { executeCommand } = vscode.commands;
const replaced = new vscode.EventEmitter<void>();
let isBusy = false;

/** Fires when a notebook has been replaced, which may have left an earlier version beside it. */
export const onDidReplace = replaced.event;

/**
 * Runs an action that replaces work, unless one is running already, as it is for the second click of a double click.
 * The action mustn't wait for a notification, which can stay open for good.
 */
export async function unlessBusy<Result>(action: () => Promise<Result>): Promise<Result | undefined> {
  if (isBusy) return undefined;
  isBusy = true;
  try {
    return await action();
  } finally {
    isBusy = false;
  }
}

export async function save(uri: vscode.Uri): Promise<void> {
  const notebook = await vscode.workspace.openNotebookDocument(uri);
  if (!notebook.isDirty || await notebook.save()) return;
  throw new Error(`${basename(uri.fsPath)} couldn't be saved, so it's unchanged.`);
}

/** Gives a notebook the contents and answers of another file, and closes it. Its own go to a new file, `backup`. */
export async function replaceNotebook(
  uri: vscode.Uri, source: string, backup: string, sessions: Sessions,
): Promise<void> {
  const editor = await vscode.window.showNotebookDocument(await vscode.workspace.openNotebookDocument(uri));
  const { notebook } = editor;
  sessions.find(notebook)?.stop();
  await save(uri);
  // VS Code would apply the old scroll position to the new cells, and edit whichever one has the edited cell's index.
  editor.revealRange(new vscode.NotebookRange(0, 1), vscode.NotebookEditorRevealType.AtTop);
  await executeCommand("notebook.quitEditAllCells");
  // Reverting discards the changes in whichever tab is in front, and the reader may have turned to another.
  await vscode.window.showNotebookDocument(notebook);
  replaceFile(uri.fsPath, source, backup);
  replaced.fire();

  await executeCommand("workbench.action.files.revert");
  await sessions.reset(notebook, vscode.Uri.file(source), vscode.Uri.file(backup));
  // A text cell keeps showing its answers for as long as its editor is open.
  const tabs = notebookTabs().filter((each) => each.uri.fsPath === uri.fsPath);
  await vscode.window.tabGroups.close(tabs.map(({ tab }) => tab));
}
