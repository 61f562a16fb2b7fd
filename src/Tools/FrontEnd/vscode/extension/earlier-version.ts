// An upgrade keeps a chapter that the reader has worked in, so it can lack new rounds, or name something that is gone.
import { basename } from "node:path";
import * as vscode from "vscode";
import type { Original } from "../contract";
import { metadataOf, NOTEBOOK_TYPE } from "./cells";
import { editionIn } from "./notebook-files";
import type { Output } from "./outputs";
import { courseOf, fileOf, originalOf } from "./workspace";

export const NEW_VERSION_LABEL = "Use the New Version";
export const NEW_VERSION_COMMAND = "fundamentals.useNewVersion";
/** Asks before it switches. Its argument is a path within the workspace, or else it takes the active notebook. */
export const ASK_NEW_VERSION_COMMAND = "fundamentals.askAboutNewVersion";

/** Adds the possible cause to a cell's compile errors, if its notebook is from an earlier version of the course. */
export function explainEarlierVersion(
  output: Output | null, notebook: vscode.NotebookDocument, original: Original | undefined,
): Output | null {
  if (!original || !isEarlierVersion(notebook, original) || !isCompileErrorInCell(output)) return output;
  const remedy = isInPlaceOf(notebook, original)
    ? `Click “${NEW_VERSION_LABEL}” just above this error. Yours is kept too, with your code and answers.`
    : `The current version is ${original.path}.`;
  const cause = "This notebook is from an earlier version of the course, "
    + "so it may name something that has been removed.";
  return { ...output, traceback: [...output.traceback, "", cause, remedy] };
}

/** Puts the button that the explanation mentions in the cell's status bar. */
export function offerNewVersion(context: vscode.ExtensionContext): vscode.Disposable {
  return vscode.notebooks.registerNotebookCellStatusBarItemProvider(NOTEBOOK_TYPE, {
    provideCellStatusBarItems({ notebook, outputs }) {
      const hasFailed = outputs.some(({ metadata }) => isCompileErrorInCell(metadata?.originalError as Output));
      const original = hasFailed ? newVersionOf(context, notebook) : undefined;
      if (!original) return undefined;
      const item = new vscode.NotebookCellStatusBarItem(
        `$(arrow-circle-up) ${NEW_VERSION_LABEL}`, vscode.NotebookCellStatusBarAlignment.Left);
      item.tooltip = `Get the course's current ${basename(original.path)}, and keep yours beside it.`;
      item.accessibilityInformation = { label: NEW_VERSION_LABEL, role: "button" };
      item.command = { title: NEW_VERSION_LABEL, command: NEW_VERSION_COMMAND, arguments: [original.path] };
      return item;
    },
  });
}

/** Shows the manifest's button in the toolbar of a kept chapter. */
export function announceNewVersion(context: vscode.ExtensionContext): vscode.Disposable {
  const update = (): void => {
    const notebook = vscode.window.activeNotebookEditor?.notebook;
    const original = notebook && newVersionOf(context, notebook);
    void vscode.commands.executeCommand("setContext", "fundamentals.hasNewVersion", original !== undefined);
  };
  update();
  return vscode.Disposable.from(
    vscode.window.onDidChangeActiveNotebookEditor(update),
    vscode.workspace.onDidChangeNotebookDocument(({ metadata }) => metadata && update()),
  );
}

/** Finds the course's notebook that could replace this one, if that is newer. */
export function newVersionOf(
  context: vscode.ExtensionContext, notebook: vscode.NotebookDocument,
): Original | undefined {
  const original = originalOf(context, notebook);
  return original && isEarlierVersion(notebook, original) && isInPlaceOf(notebook, original) ? original : undefined;
}

/** Says the same of a notebook that may be closed, given its path within the workspace. */
export function hasNewVersion(context: vscode.ExtensionContext, path: string): boolean {
  const original = courseOf(context).notebooks.find((notebook) => notebook.path === path);
  try {
    return original !== undefined && editionIn(fileOf(path).fsPath) !== original.edition;
  } catch {
    // Opening the notebook reports that it's missing or damaged.
    return false;
  }
}

export function isEarlierVersion(notebook: vscode.NotebookDocument, original: Original): boolean {
  return metadataOf(notebook).course?.edition !== original.edition;
}

/** False for a copy under another name, such as NAME-mine.ipynb. */
function isInPlaceOf(notebook: vscode.NotebookDocument, original: Original): boolean {
  return fileOf(original.path).fsPath === notebook.uri.fsPath;
}

/** An error in an imported file, such as setup.csx, begins with that file's path, and the engine explains it. */
function isCompileErrorInCell(output: Output | null | undefined): output is Output & { output_type: "error" } {
  const isCompileError = output?.output_type === "error" && output.ename === "CompilationError";
  return isCompileError && /^Cell \d/.test(output.traceback[0] ?? "");
}
