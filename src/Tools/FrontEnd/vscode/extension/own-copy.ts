// Leads a reader who has come back to the clone to their own copy of the course.
import { existsSync } from "node:fs";
import { join } from "node:path";
import * as vscode from "vscode";
import { isWorkspace, pathWithin, requestNotebook } from "../handover";
import { openAt } from "./opening";
import { findWorkspace } from "./workspace";

/** Holds the path of the last workspace that was open as a window's own folder. */
const HOME_KEY = "home v1";
const OPEN = "Open My Copy";

export const IS_PREVIEW = "This is the course's read-only preview, which shows all the answers.";

export class OwnCopy implements vscode.Disposable {
  readonly #listener: vscode.Disposable;
  #hasOffered = false;

  constructor(private readonly context: vscode.ExtensionContext) {
    const folder = windowFolder();
    if (folder && isWorkspace(folder)) void context.globalState.update(HOME_KEY, folder);
    const offerOnce = (editor: vscode.NotebookEditor | undefined): void => {
      if (editor && !this.#hasOffered) this.offer(editor.notebook);
    };
    this.#listener = vscode.window.onDidChangeActiveNotebookEditor(offerOnce);
    offerOnce(vscode.window.activeNotebookEditor);
  }

  /**
   * The reader's copy, if this is the clone's window and they read in another. VS Code keeps their place and their
   * tabs with that window. In a codespace, they read in this one.
   */
  get elsewhere(): string | undefined {
    const home = this.context.globalState.get<string>(HOME_KEY);
    const isThisClonesCopy = home === (findWorkspace() ?? home);
    return cloneFolder() && home && isWorkspace(home) && isThisClonesCopy ? home : undefined;
  }

  /** Offers the reader's copy of one of the clone's notebooks, and says whether they have one. */
  offer({ uri }: vscode.NotebookDocument): boolean {
    const clone = cloneFolder();
    const path = clone && pathWithin(join(clone, "notebooks"), uri.fsPath);
    const workspace = this.elsewhere ?? findWorkspace();
    if (!path || !workspace || !existsSync(join(workspace, path))) return false;
    this.#hasOffered = true;
    void vscode.window.showInformationMessage(`${IS_PREVIEW} Your own copy is in ${workspace}.`, OPEN)
      .then((choice) => choice && this.#open(workspace, path));
    return true;
  }

  dispose(): void {
    this.#listener.dispose();
  }

  async #open(workspace: string, path: string): Promise<void> {
    if (workspace !== this.elsewhere) return openAt(vscode.Uri.file(join(workspace, path)), []);
    requestNotebook(workspace, path);
    await switchTo(workspace);
  }
}

const windowFolder = (): string | undefined => vscode.workspace.workspaceFolders?.[0]?.uri.fsPath;

function cloneFolder(): string | undefined {
  const folder = windowFolder();
  return folder && existsSync(join(folder, ".vscode", "extensions", "start")) ? folder : undefined;
}

export async function switchTo(workspace: string): Promise<void> {
  await vscode.commands.executeCommand("vscode.openFolder", vscode.Uri.file(workspace), { forceReuseWindow: true });
}
