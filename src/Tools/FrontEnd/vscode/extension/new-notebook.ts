// The reader's own notebooks: a new one that runs, and a pointer to setup.csx in a blank one.
import { constants, copyFileSync, existsSync } from "node:fs";
import { join, relative } from "node:path";
import * as vscode from "vscode";
import { codeCells, NOTEBOOK_TYPE, textOf } from "./cells";
import type { Output } from "./outputs";
import { findWorkspace, folderOf } from "./workspace";

/** An unknown name, type, namespace or member, such as `Seconds` in `1.Seconds`. */
const UNKNOWN_NAME = /\bCS(0103|0246|0234|1061)\b/;

export function addNewNotebook(context: vscode.ExtensionContext): vscode.Disposable {
  return vscode.commands.registerCommand("fundamentals.newNotebook", async () => {
    const workspace = findWorkspace();
    if (!workspace) return;
    let path = join(workspace, "my-experiment.ipynb");
    for (let number = 2; existsSync(path); number++) path = join(workspace, `my-experiment-${number}.ipynb`);
    copyFileSync(context.asAbsolutePath("new-notebook.ipynb"), path, constants.COPYFILE_EXCL);
    await vscode.commands.executeCommand("vscode.openWith", vscode.Uri.file(path), NOTEBOOK_TYPE, { preview: false });
  });
}

/** Puts the likely cause before the compiler's errors, if the cell's notebook hasn't loaded the course. */
export function explainMissingSetup(output: Output | null, { notebook, index }: vscode.NotebookCell): Output | null {
  const workspace = findWorkspace();
  if (!workspace || output?.output_type !== "error" || !UNKNOWN_NAME.test(output.traceback.join())) return output;
  if (codeCells(notebook).some((cell) => cell.index <= index && textOf(cell).includes("setup.csx"))) return output;
  const setup = relative(folderOf(notebook), join(workspace, "setup.csx")).replaceAll("\\", "/");
  const advice = [
    "To use the course's types, such as Simulation, add this line at the top of the notebook:",
    `    #!import "${setup}"`,
    "",
  ];
  return { ...output, traceback: [...advice, ...output.traceback] };
}
