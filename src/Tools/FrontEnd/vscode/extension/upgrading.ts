// Gives the reader the new version of a chapter that an upgrade has kept, and keeps theirs beside it.
import { basename } from "node:path";
import * as vscode from "vscode";
import type { Entry, Round } from "../contract";
import { codeCells, textOf } from "./cells";
import { NEW_VERSION_LABEL } from "./earlier-version";
import { pathToKeep } from "./kept-versions";
import { hasWork } from "./notebook-files";
import { findHeading, openAt } from "./opening";
import { replaceNotebook, save, unlessBusy } from "./replacing";
import { findRound } from "./round-places";
import type { Sessions } from "./sessions";
import { fileOf } from "./workspace";

/** Something that an earlier version of a chapter may lack. */
interface Destination {
  /** The chapter's path within the workspace. */
  path: string;
  name: string;
  findIn: (notebook: vscode.NotebookDocument) => number | undefined;
}

export function openExercise(exercise: Entry, context: vscode.ExtensionContext, sessions: Sessions): Promise<void> {
  const findIn: Destination["findIn"] = (notebook) => findExercise(notebook, exercise);
  return openOrOffer({ path: exercise.path!, name: `the exercise “${exercise.title}”`, findIn }, context, sessions);
}

export function openRound(
  path: string, { cell, title }: Round, context: vscode.ExtensionContext, sessions: Sessions,
): Promise<void> {
  const findIn: Destination["findIn"] = (notebook) => findRound(context, notebook, cell);
  return openOrOffer({ path, name: `the round “${title}”`, findIn }, context, sessions);
}

/** Opens a notebook at a destination. If the reader's version doesn't have it, this offers the course's first. */
async function openOrOffer(
  { path, name, findIn }: Destination, context: vscode.ExtensionContext, sessions: Sessions,
): Promise<void> {
  const uri = fileOf(path);
  const cell = findIn(await vscode.workspace.openNotebookDocument(uri));
  if (cell !== undefined) return openAt(uri, cell);

  const reason = `Your version of this chapter doesn't have ${name}.`;
  const hasSwitched = await unlessBusy(async () =>
    await agreesToSwitch(path, reason) && await switchToNewVersion(path, context, sessions));
  if (!hasSwitched) return;
  const { notebook } = await vscode.window.showNotebookDocument(await vscode.workspace.openNotebookDocument(uri));
  await openAt(uri, await waitForCell(notebook, findIn));
}

/** Asks whether to switch a kept chapter to its new version, given its path within the workspace. */
export async function askAboutNewVersion(
  path: string, context: vscode.ExtensionContext, sessions: Sessions,
): Promise<void> {
  const reason = `The course has a new version of ${basename(path)}.`;
  if (await unlessBusy(() => agreesToSwitch(path, reason))) await openNewVersion(path, context, sessions);
}

async function agreesToSwitch(path: string, reason: string): Promise<boolean> {
  const kept = pathToKeep(fileOf(path).fsPath);
  const detail = `If you switch to the new version, yours is kept as ${basename(kept)}, with your code and answers. `
    + "The Course view lists it under the chapter, and your ticks stay.";
  return Boolean(await vscode.window.showInformationMessage(reason, { modal: true, detail }, NEW_VERSION_LABEL));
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
function waitForCell(notebook: vscode.NotebookDocument, findIn: Destination["findIn"]): Promise<number> {
  return new Promise((resolve) => {
    const look = (): void => {
      const cell = findIn(notebook);
      if (cell === undefined) return;
      listener.dispose();
      resolve(cell);
    };
    const listener = vscode.workspace.onDidChangeNotebookDocument(look);
    look();
  });
}

function findExercise(notebook: vscode.NotebookDocument, { heading, check }: Entry): number | undefined {
  return findHeading(notebook, heading === null ? [] : [heading])
    ?? codeCells(notebook).find((cell) => check !== null && textOf(cell).includes(check))?.index;
}
