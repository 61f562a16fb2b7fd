// Finds the learner's copy of the course, and the files that the extension carries.
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import * as vscode from "vscode";
import type { Course, Original, Programs } from "../contract";
import { copyIn, EDITOR_FOLDER, isWorkspace } from "../handover";
import { isOurs, metadataOf, textOf } from "./cells";

let course: Course | undefined;

export const readJson = (path: string): unknown => JSON.parse(readFileSync(path, "utf8").replace(/^\uFEFF/, ""));

export function courseOf(context: vscode.ExtensionContext): Course {
  return course ??= readJson(context.asAbsolutePath("course.json")) as Course;
}

/** Finds the course's notebook that this one started as. One from an earlier release has only its path and title to go by. */
export function originalOf(context: vscode.ExtensionContext, notebook: vscode.NotebookDocument): Original | undefined {
  const { notebooks } = courseOf(context);
  const recorded = metadataOf(notebook).course?.original;
  if (recorded !== undefined || !isOurs(notebook)) return notebooks.find(({ path }) => path === recorded);
  const [workspace, firstLines] = [findWorkspace() ?? "", notebook.getCells().map((cell) => textOf(cell).split("\n")[0])];
  return notebooks.find(({ path }) => join(workspace, path) === notebook.uri.fsPath)
    ?? notebooks.find(({ firstLine }) => firstLines.includes(firstLine));
}

/** If .NET has moved since the package was written, this falls back to the PATH. */
export function programsOf(context: vscode.ExtensionContext): Programs {
  const programs = readJson(context.asAbsolutePath("programs.json")) as Programs;
  return { ...programs, dotnet: existsSync(programs.dotnet) ? programs.dotnet : "dotnet" };
}

/** A codespace opens the repository, which has the workspace in my-course. */
export function findWorkspace(): string | undefined {
  return vscode.workspace.workspaceFolders
    ?.flatMap(({ uri }) => [uri.fsPath, copyIn(uri.fsPath)])
    .find(isWorkspace);
}

/** Resolves a path within the workspace. */
export const fileOf = (path: string): vscode.Uri => vscode.Uri.file(join(findWorkspace() ?? "", path));

/** Gets the folder that a notebook's cells run in. */
export function folderOf({ isUntitled, uri }: vscode.NotebookDocument): string {
  return isUntitled ? vscode.workspace.workspaceFolders?.[0]?.uri.fsPath ?? homedir() : dirname(uri.fsPath);
}

/** Offers to install the workspace's own package, if that isn't the one that is running. */
export async function checkVersion(context: vscode.ExtensionContext): Promise<void> {
  const folder = join(findWorkspace() ?? context.extensionPath, EDITOR_FOLDER);
  const { version } = context.extension.packageJSON as { version: string };
  const versionFile = join(folder, "version.txt");
  if (!existsSync(versionFile) || readFileSync(versionFile, "utf8") === version) return;
  const message = "This workspace and the course's extension are from different versions, so cells and hints may not work.";
  if (!await vscode.window.showWarningMessage(message, "Install the workspace's version")) return;
  await vscode.commands.executeCommand("workbench.extensions.installExtension", vscode.Uri.file(join(folder, "course.vsix")));
  await vscode.commands.executeCommand("workbench.action.reloadWindow");
}
