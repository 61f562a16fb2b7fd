// Brings back the original of a cell or a chapter, without losing the reader's version.
import { copyFileSync, existsSync, mkdirSync } from "node:fs";
import { basename, dirname } from "node:path";
import { setTimeout } from "node:timers/promises";
import * as vscode from "vscode";
import { Backups, replacedPathOf } from "./backups";
import { keepEdition } from "./editions";
import { isKeptVersion, pathToKeep } from "./kept-versions";
import { hasWork } from "./notebook-files";
import { openAt } from "./opening";
import { replaceNotebook, save, unlessBusy } from "./replacing";
import { keepDeletedEdits, restoreCell } from "./restoring-cells";
import type { Sessions } from "./sessions";
import { courseOf, fileOf, findWorkspace, originalOf } from "./workspace";

const { executeCommand, registerCommand } = vscode.commands;
const tell = vscode.window.showInformationMessage;
const active = (): vscode.NotebookDocument | undefined => vscode.window.activeNotebookEditor?.notebook;

/** The usual limit for the time between the clicks of a double click. */
const DOUBLE_CLICK_MS = 500;

interface Chapter {
  uri: vscode.Uri;
  /** The full path of the course's version. */
  original: string;
  backups: Backups;
}

export function addRestoring(context: vscode.ExtensionContext, sessions: Sessions): vscode.Disposable {
  const chapterOf = (notebook: vscode.NotebookDocument | undefined): Chapter | undefined => {
    const workspace = findWorkspace();
    if (!workspace || !notebook?.uri.fsPath.startsWith(workspace)) return undefined;
    const original = originalOf(context, notebook);
    const backups = new Backups(context.workspaceState, workspace, notebook.uri.toString());
    return original && { uri: notebook.uri, original: context.asAbsolutePath(`originals/${original.path}`), backups };
  };
  const offer = (): unknown =>
    executeCommand("setContext", "fundamentals.hasOriginal", chapterOf(active()) !== undefined);

  const replace = async (action: typeof startOver, chapter: Chapter | undefined): Promise<void> => {
    const message = chapter && await unlessBusy(() => action(chapter, sessions));
    if (!message) return;
    const canUndo = action === startOver && chapter.backups.newest !== undefined;
    if (await tell(message, ...canUndo ? ["Undo"] : [])) await replace(undoStartingOver, chapter);
  };

  offer();
  return vscode.Disposable.from(
    vscode.window.onDidChangeActiveNotebookEditor(offer),
    vscode.workspace.onDidChangeNotebookDocument((change) => {
      const hasDeleted = change.contentChanges.some(({ removedCells }) => removedCells.length > 0);
      return hasDeleted && chapterOf(change.notebook) && keepDeletedEdits(change, context);
    }),
    vscode.workspace.onDidSaveNotebookDocument((notebook) => chapterOf(notebook) && keepEdition(notebook, context)),
    registerCommand("fundamentals.restoreCell", (clicked?: vscode.NotebookCell) => unlessBusy(async () => {
      const cell = clicked ?? active()?.cellAt(vscode.window.activeNotebookEditor!.selection.start);
      if (!cell || !chapterOf(cell.notebook)) return;
      await restoreCell(cell, context);
      // A repair can be over before the second click, which would then replace the reader's code.
      if (clicked) await setTimeout(DOUBLE_CLICK_MS);
    })),
    registerCommand("fundamentals.startOver", () => replace(startOver, chapterOf(active()))),
    registerCommand("fundamentals.undoStartOver", () => replace(undoStartingOver, chapterOf(active()))),
  );
}

/** Returns what to tell the reader. */
async function startOver({ uri, original, backups }: Chapter, sessions: Sessions): Promise<string> {
  if (isKeptVersion(uri.fsPath)) return `This is your kept version, so it's unchanged. Open ${basename(original)}.`;
  await save(uri);
  if (!hasWork(uri.fsPath, original)) return "The chapter is already as new.";
  await replaceNotebook(uri, original, await backups.add(uri.fsPath), sessions);
  await openAt(uri, 0);
  return "The chapter is as new, without your edits and answers.";
}

/** Returns what to tell the reader. */
async function undoStartingOver({ uri, original, backups }: Chapter, sessions: Sessions): Promise<string> {
  const backup = backups.newest;
  if (!backup) return "There is nothing to undo for this chapter. Any earlier versions are in .fundamentals/replaced.";
  await save(uri);
  const kept = hasWork(uri.fsPath, original) ? pathToKeep(uri.fsPath) : undefined;
  await replaceNotebook(uri, backup, kept ?? fileOf(replacedPathOf(uri.fsPath)).fsPath, sessions);
  await backups.removeNewest();
  await openAt(uri, 0);
  if (!kept) return "Your version is back.";
  return `Your earlier version is back, and the later one is kept as ${basename(kept)}.`;
}

/** Offers a new copy of a deleted notebook, given its path within the workspace. Returns whether the file exists. */
export async function replaceIfMissing(path: string, context: vscode.ExtensionContext): Promise<boolean> {
  const file = fileOf(path).fsPath;
  if (existsSync(file)) return true;
  const problem = `${path} has been deleted, moved or renamed.`;
  if (!courseOf(context).notebooks.some((notebook) => notebook.path === path)) {
    void tell(`${problem} If it's one of the course's files, \`fundamentals init\` adds it again.`);
    return false;
  }
  if (!await tell(problem, "Get a New Copy")) return false;
  mkdirSync(dirname(file), { recursive: true });
  // The reader may have taken it out of the trash meanwhile.
  if (!existsSync(file)) copyFileSync(context.asAbsolutePath(`originals/${path}`), file);
  return true;
}
