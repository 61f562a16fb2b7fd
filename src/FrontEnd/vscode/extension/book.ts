// Opens the book, an episode or the presenter view, which `serve` provides from a terminal.
import { existsSync } from "node:fs";
import { basename, dirname } from "node:path";
import { setTimeout } from "node:timers/promises";
import * as vscode from "vscode";
import { courseOf, programsOf } from "./workspace";

const ADDRESS = "http://localhost:5050";
const TERMINAL = "The book";

/** Takes the path of a notebook that has an episode. */
export const PLAY_COMMAND = "fundamentals.play";

export function addBookCommands(context: vscode.ExtensionContext): vscode.Disposable {
  return vscode.Disposable.from(
    vscode.commands.registerCommand("fundamentals.book", () => openBook(context, "")),
    vscode.commands.registerCommand(PLAY_COMMAND,
      (path: string) => openBook(context, `${basename(path, ".ipynb")}.html?play`)),
    vscode.commands.registerCommand("fundamentals.present", () => {
      const path = vscode.window.activeNotebookEditor?.notebook.uri.fsPath ?? "";
      const isChapter = /^\d\d-.*\.ipynb$/.test(basename(path));
      const page = basename(isChapter ? path : courseOf(context).tour.path!, ".ipynb");
      return openBook(context, `${page}.html?present`);
    }),
  );
}

async function openBook(context: vscode.ExtensionContext, page: string): Promise<void> {
  if (!await isServed() && !await serve(context)) return;
  // In a remote window, this forwards the port and translates the address.
  await vscode.env.openExternal(vscode.Uri.parse(`${ADDRESS}/${page}`));
}

async function serve(context: vscode.ExtensionContext): Promise<boolean> {
  // The view's buttons are disabled until then, but its rows can't be.
  if (!vscode.workspace.isTrusted) {
    void vscode.window.showInformationMessage("Trust this folder first, because the book's server has to run.");
    return false;
  }
  const { dotnet, tool } = programsOf(context);
  if (!existsSync(tool)) {
    void vscode.window.showErrorMessage("The course's folder has moved. Go to its new place, and run the first command in its README again.");
    return false;
  }
  // In the workspace, it would serve the learner's notebooks, which lack most outputs.
  const terminal = vscode.window.terminals.find(({ name, exitStatus }) => name === TERMINAL && !exitStatus)
    ?? vscode.window.createTerminal({ name: TERMINAL, shellPath: dotnet, shellArgs: [tool, "serve"], cwd: dirname(tool), isTransient: true });
  terminal.show(true);
  while (!await isServed()) {
    if (terminal.exitStatus) {
      void vscode.window.showErrorMessage("The book's server has stopped. To see why, run `fundamentals serve` in this window's terminal.");
      return false;
    }
    await setTimeout(500);
  }
  return true;
}

const isServed = (): Promise<boolean> =>
  fetch(`${ADDRESS}/assets/book.css`, { signal: AbortSignal.timeout(2000) }).then(({ ok }) => ok, () => false);
