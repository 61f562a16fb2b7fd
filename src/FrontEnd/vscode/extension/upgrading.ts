// Gives the reader the new version of a chapter that an upgrade has kept, and keeps theirs beside it.
import { basename } from "node:path";
import * as vscode from "vscode";
import type { Entry } from "../contract";
import { codeCells, textOf } from "./cells";
import { NEW_VERSION_LABEL } from "./earlier-version";
import { pathToKeep } from "./kept-versions";
import { hasWork } from "./notebook-files";
import { findHeading, openAt } from "./opening";
import { replaceNotebook, save, unlessBusy } from "./replacing";
import type { Sessions } from "./sessions";
import { fileOf } from "./workspace";

/** Opens an exercise. If the reader's notebook doesn't have it, this offers the course's version first. */
export async function openExercise(
  exercise: Entry, context: vscode.ExtensionContext, sessions: Sessions,
): Promise<void> {
  const uri = fileOf(exercise.path!);
  const cell = findExercise(await vscode.workspace.openNotebookDocument(uri), exercise);
  if (cell !== undefined) return openAt(uri, cell);

  const hasSwitched = await unlessBusy(async () =>
    await agreesToSwitch(exercise) && await switchToNewVersion(exercise.path!, context, sessions));
  if (!hasSwitched) return;
  const { notebook } = await vscode.window.showNotebookDocument(await vscode.workspace.openNotebookDocument(uri));
  await openAt(uri, await waitForExercise(notebook, exercise));
}

async function agreesToSwitch(exercise: Entry): Promise<boolean> {
  const kept = pathToKeep(fileOf(exercise.path!).fsPath);
  const message = `Your version of this chapter doesn't have the exercise “${exercise.title}”.`;
  const detail = `If you switch to the new version, yours is kept as ${basename(kept)}, with your code and answers. `
    + "The Course view lists it under the chapter, and solved exercises stay solved.";
  return Boolean(await vscode.window.showInformationMessage(message, { modal: true, detail }, NEW_VERSION_LABEL));
}

/** Switches to the new version of a notebook, given its path within the workspace, and opens it at the top. */
export async function openNewVersion(
  path: string, context: vscode.ExtensionContext, sessions: Sessions,
): Promise<void> {
  const kept = await unlessBusy(() => switchToNewVersion(path, context, sessions));
  if (!kept) return;
  await openAt(fileOf(path), 0);
  void vscode.window.showInformationMessage(`Yours is kept as ${basename(kept)}.`);
}

/** Returns the full path of the reader's version, or undefined if the notebook is already as new. */
async function switchToNewVersion(
  path: string, context: vscode.ExtensionContext, sessions: Sessions,
): Promise<string | undefined> {
  const [uri, original] = [fileOf(path), context.asAbsolutePath(`originals/${path}`)];
  await save(uri);
  if (!hasWork(uri.fsPath, original)) return undefined;
  const kept = pathToKeep(uri.fsPath);
  await replaceNotebook(uri, original, kept, sessions);
  return kept;
}

/** A notebook can still have its old cells for a moment after its file was replaced. */
function waitForExercise(notebook: vscode.NotebookDocument, exercise: Entry): Promise<number> {
  return new Promise((resolve) => {
    const look = (): void => {
      const cell = findExercise(notebook, exercise);
      if (cell === undefined) return;
      listener.dispose();
      resolve(cell);
    };
    const listener = vscode.workspace.onDidChangeNotebookDocument(look);
    look();
  });
}

function findExercise(notebook: vscode.NotebookDocument, { heading, check }: Entry): number | undefined {
  return findHeading(notebook, [heading!])
    ?? codeCells(notebook).find((cell) => check !== null && textOf(cell).includes(check))?.index;
}
