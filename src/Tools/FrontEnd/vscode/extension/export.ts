// Packs the learner's workspace into one file, to take home from a codespace.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import * as vscode from "vscode";
import { NewerVersionError } from "../../saved-work/data/shape";
import { type Folder, packState, STATE_FILE, unpackState } from "./editor-state";
import { ARCHIVE, exportedFiles } from "./exported-files";
import { findWorkspace } from "./workspace";

const folderAt = (path: string): Folder => ({ path, uri: vscode.Uri.file(path).toString() });

export function addExport({ workspaceState }: vscode.ExtensionContext): vscode.Disposable {
  return vscode.commands.registerCommand("fundamentals.export", async () => {
    const workspace = findWorkspace();
    if (!workspace || !await vscode.workspace.saveAll()) return;
    const files = Object.fromEntries(
      exportedFiles(workspace).map((name) => [`my-course/${name}`, readFileSync(join(workspace, name))]));
    files[`my-course/${STATE_FILE}`] = Buffer.from(packState(workspaceState, folderAt(workspace)));
    writeFileSync(join(workspace, ARCHIVE), zipSync(files));
    await vscode.commands.executeCommand("revealInExplorer", vscode.Uri.file(join(workspace, ARCHIVE)));
    void vscode.window.showInformationMessage(
      `Your work is in ${ARCHIVE}. In a codespace, right-click it and choose Download. `
      + "At home, unpack it in your clone of the course, and run the first command in the README.");
  });
}

/** Call it before anything reads the workspace's state. */
export function resumeFromExport({ workspaceState }: vscode.ExtensionContext): void {
  const workspace = findWorkspace();
  try {
    if (workspace) unpackState(workspaceState, folderAt(workspace));
  } catch (error) {
    const problem = error instanceof NewerVersionError
      ? "is from a newer version of the course. Upgrade to use it"
      : `can't be read: ${(error as Error).message}. You can delete it`;
    void vscode.window.showWarningMessage(`${STATE_FILE}, which has your place in the course, ${problem}.`);
  }
}
