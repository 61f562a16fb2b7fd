// Course: New Lesson. NewLessonCommand.cs does the same on the command line.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import * as vscode from "vscode";
import { NOTEBOOK_TYPE } from "./cells";
import { fileOf, findWorkspace } from "./workspace";

const PLACEHOLDER = "my-lesson";
const PLAIN_NAME = /^[\p{L}\p{N}][\p{L}\p{N} ._-]*$/u;

export function addNewLesson(context: vscode.ExtensionContext): vscode.Disposable {
  return vscode.commands.registerCommand("fundamentals.newLesson", async () => {
    if (!findWorkspace()) return;
    const typed = await vscode.window.showInputBox({
      prompt: "Name the lesson's file", placeHolder: "double-payout", validateInput: findFlaw, ignoreFocusOut: true,
    });
    if (!typed) return;
    const template = readFileSync(context.asAbsolutePath("new-lesson.ipynb"), "utf8");
    const file = fileFor(typed);
    writeFileSync(file.fsPath, template.replaceAll(PLACEHOLDER, nameIn(typed)), { flag: "wx" });
    await vscode.commands.executeCommand("vscode.openWith", file, NOTEBOOK_TYPE, { preview: false });
  });
}

const nameIn = (typed: string): string => typed.trim().replace(/\.ipynb$/, "");

const fileFor = (typed: string): vscode.Uri => fileOf(`${nameIn(typed)}.ipynb`);

function findFlaw(typed: string): string | undefined {
  if (!PLAIN_NAME.test(nameIn(typed))) return "Use letters, digits and hyphens.";
  return existsSync(fileFor(typed).fsPath) ? "That file already exists. Choose another name." : undefined;
}
