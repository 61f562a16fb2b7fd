// Packs the learner's workspace into one file, to take home from a codespace.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import * as vscode from "vscode";
import { findWorkspace } from "./workspace";

const ARCHIVE = "my-course.zip";
/** What `fundamentals code` or a build writes again. */
const LEFT_OUT = /^(\.fundamentals\/(lib|editor)|\.git|book|my-course\.zip)$|\/(bin|obj|TestResults)$/;

export function addExport(): vscode.Disposable {
  return vscode.commands.registerCommand("fundamentals.export", async () => {
    const workspace = findWorkspace();
    if (!workspace || !await vscode.workspace.saveAll()) return;
    const files = filesIn(workspace, "").map((name) => [`my-course/${name}`, readFileSync(join(workspace, name))] as const);
    writeFileSync(join(workspace, ARCHIVE), zipSync(Object.fromEntries(files)));
    await vscode.commands.executeCommand("revealInExplorer", vscode.Uri.file(join(workspace, ARCHIVE)));
    void vscode.window.showInformationMessage(
      `Your work is in ${ARCHIVE}. In a codespace, right-click it and choose Download. `
      + "At home, unpack it in your clone of the course, and run the first command in the README.");
  });
}

function filesIn(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = folder + entry.name;
    return LEFT_OUT.test(name) ? [] : entry.isDirectory() ? filesIn(root, `${name}/`) : entry.isFile() ? [name] : [];
  });
}
