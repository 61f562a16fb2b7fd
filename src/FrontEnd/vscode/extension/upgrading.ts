// An upgrade keeps a chapter that the reader has worked in, so it can lack an exercise that the Course view lists.
import { basename } from "node:path";
import * as vscode from "vscode";
import type { Entry } from "../contract";
import { codeCells, textOf } from "./cells";
import { pathToKeep } from "./kept-versions";
import { findHeading, openAt } from "./opening";
import { replaceNotebook } from "./restoring";
import type { Sessions } from "./sessions";
import { fileOf } from "./workspace";

/** Opens an exercise. If the reader's notebook doesn't have it, this offers the course's version first. */
export async function openExercise(
  exercise: Entry, context: vscode.ExtensionContext, sessions: Sessions,
): Promise<void> {
  const path = exercise.path!;
  const uri = fileOf(path);
  const cell = findExercise(await vscode.workspace.openNotebookDocument(uri), exercise);
  if (cell !== undefined) return openAt(uri, cell);

  const kept = pathToKeep(uri.fsPath);
  const message = `Your version of this chapter doesn't have the exercise “${exercise.title}”.`;
  const detail = `If you switch to the new version, yours is kept as ${basename(kept)}, with your code and answers. `
    + "The Course view lists it under the chapter, and solved exercises stay solved.";
  const choice = await vscode.window.showInformationMessage(message, { modal: true, detail }, "Use the New Version");
  if (!choice) return;
  await replaceNotebook(uri, context.asAbsolutePath(`originals/${path}`), kept, sessions);
  const { notebook } = await vscode.window.showNotebookDocument(await vscode.workspace.openNotebookDocument(uri));
  await openAt(uri, await waitForExercise(notebook, exercise));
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
