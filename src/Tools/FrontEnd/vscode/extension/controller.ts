// The entry in VS Code's kernel picker.
import * as vscode from "vscode";
import { codeCells, isLeftToStarter, isOurs, KERNEL_NAME, metadataOf, NOTEBOOK_TYPE } from "./cells";
import type { OwnCopy } from "./own-copy";
import { answerPanels } from "./panels";
import { POLYGLOT_LANGUAGE, polyglotCSharpCells, warnOfOtherLanguages } from "./polyglot";
import { runAfterRedraw } from "./reopening";
import { Runner } from "./runner";
import type { Session, Sessions } from "./sessions";
import { showVerdictAfter } from "./verdicts";
import { WarmUp } from "./warm-up";

export class Controller implements vscode.Disposable {
  readonly id = "csharp";
  readonly #controller = vscode.notebooks.createNotebookController(this.id, NOTEBOOK_TYPE, "C# (Course)");
  readonly #runners = new WeakMap<Session, Runner>();
  readonly #listeners: vscode.Disposable;
  #converting: Promise<void> | undefined;

  constructor(context: vscode.ExtensionContext, sessions: Sessions, ownCopy: OwnCopy) {
    const warmUp = new WarmUp(context, sessions, (session) => this.#runnerOf(session));
    const controller = this.#controller;
    controller.description = "Distributed Systems Fundamentals";
    // A new notebook is Python, and its first run may be what selects us. VS Code would silently skip that cell.
    controller.supportedLanguages = ["csharp", "python", POLYGLOT_LANGUAGE];
    controller.supportsExecutionOrder = true;
    controller.executeHandler = async (cells, notebook) => {
      if (runAfterRedraw(notebook, cells)) return;
      await this.#converting;
      await takeOverFromPolyglot(notebook);
      warnOfOtherLanguages(cells);
      const runnable = cells.filter(({ document }) => document.languageId === "csharp");
      const runner = this.#runnerOf(sessions.open(notebook));
      const run = runner.run(runnable);
      return cells.length === 1 ? showVerdictAfter(run, cells[0]!, () => runner.redrawn()) : run;
    };
    controller.interruptHandler = (notebook) => this.#runnerOf(sessions.open(notebook)).interrupt();
    const prefer = (notebook: vscode.NotebookDocument): void => {
      if (!isOurs(notebook) || isLeftToStarter(notebook.uri)) return;
      controller.updateNotebookAffinity(notebook, vscode.NotebookControllerAffinity.Preferred);
    };
    vscode.workspace.notebookDocuments.forEach(prefer);
    this.#listeners = vscode.Disposable.from(
      warmUp,
      answerPanels(context, ownCopy, (notebook) => {
        const session = sessions.find(notebook);
        return session && this.#runnerOf(session);
      }),
      vscode.workspace.onDidOpenNotebookDocument(prefer),
      controller.onDidChangeSelectedNotebooks(({ notebook, selected }) => {
        if (!selected) return sessions.close(notebook);
        sessions.open(notebook);
        warmUp.schedule();
        if (notebook.isUntitled || !metadataOf(notebook).kernelspec) this.#converting = makeCSharp(notebook).catch(console.error);
      }),
      vscode.commands.registerCommand("fundamentals.restart", () => {
        sessions.find(vscode.window.activeNotebookEditor?.notebook)?.stop();
        vscode.window.setStatusBarMessage("C# will start afresh with the next cell.", 5000);
      }),
    );
  }

  dispose(): void {
    this.#listeners.dispose();
    this.#controller.dispose();
  }

  #runnerOf(session: Session): Runner {
    if (!this.#runners.has(session)) this.#runners.set(session, new Runner(this.#controller, session));
    return this.#runners.get(session)!;
  }
}

async function makeCSharp(notebook: vscode.NotebookDocument): Promise<void> {
  await nameOurKernel(notebook);
  await setToCSharp(codeCells(notebook).filter(({ document }) => document.languageId !== "raw"));
}

// This waits for a run, because Polyglot can't run the converted cells, and a reader may have both extensions.
async function takeOverFromPolyglot(notebook: vscode.NotebookDocument): Promise<void> {
  const cells = polyglotCSharpCells(notebook);
  // Another notebook keeps its kernel's name, by which Polyglot knows to convert it back.
  if (cells.length > 0 && isOurs(notebook)) await nameOurKernel(notebook);
  await setToCSharp(cells);
}

async function nameOurKernel(notebook: vscode.NotebookDocument): Promise<void> {
  const kernelspec = { name: KERNEL_NAME, display_name: "C# (Fundamentals)", language: "C#" };
  const metadata = { ...metadataOf(notebook), kernelspec, language_info: { name: "C#" } };
  const edit = new vscode.WorkspaceEdit();
  edit.set(notebook.uri, [vscode.NotebookEdit.updateNotebookMetadata({ ...notebook.metadata, metadata })]);
  await vscode.workspace.applyEdit(edit);
}

async function setToCSharp(cells: vscode.NotebookCell[]): Promise<void> {
  for (const { document } of cells) await vscode.languages.setTextDocumentLanguage(document, "csharp");
}
