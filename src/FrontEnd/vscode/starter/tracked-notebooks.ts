// Run clears the cells' execution counts before any kernel hears of it. This keeps that out of the files that Git tracks.
import { readFileSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import * as vscode from "vscode";

interface SavedCell {
  source: string | string[];
  metadata?: object;
  outputs?: unknown[];
}

export class TrackedNotebooks implements vscode.Disposable {
  /** The clone's notebooks whose kernel is the starter. */
  readonly #guarded = new Set<vscode.NotebookDocument>();
  readonly #beforeSave = new WeakMap<vscode.NotebookDocument, Buffer>();
  readonly #listeners = vscode.Disposable.from(
    vscode.workspace.onDidCloseNotebookDocument((notebook) => this.release(notebook)),
    vscode.workspace.onWillSaveNotebookDocument(({ notebook }) => this.#remember(notebook)),
    vscode.workspace.onDidSaveNotebookDocument((notebook) => this.#restore(notebook)),
  );

  guard(notebook: vscode.NotebookDocument): void {
    this.#guarded.add(notebook);
  }

  release(notebook: vscode.NotebookDocument): void {
    this.#guarded.delete(notebook);
  }

  /** Without this, VS Code would ask whether to save a notebook that the reader hasn't edited. */
  async revertUnedited(): Promise<void> {
    for (const notebook of this.#guarded) {
      if (!notebook.isDirty || isEdited(notebook, readFileSync(notebook.uri.fsPath))) continue;
      // The command works on the active editor.
      await vscode.window.showNotebookDocument(notebook);
      await vscode.commands.executeCommand("workbench.action.files.revert");
    }
  }

  dispose(): void {
    this.#listeners.dispose();
  }

  // An extension can't stop autosave, so this undoes a save that has nothing of the reader's in it.
  #remember(notebook: vscode.NotebookDocument): void {
    if (this.#guarded.has(notebook)) this.#beforeSave.set(notebook, readFileSync(notebook.uri.fsPath));
  }

  #restore(notebook: vscode.NotebookDocument): void {
    const file = this.#beforeSave.get(notebook);
    this.#beforeSave.delete(notebook);
    if (file && !isEdited(notebook, file)) writeFileSync(notebook.uri.fsPath, file);
  }
}

function isEdited(notebook: vscode.NotebookDocument, file: Buffer): boolean {
  const { cells } = JSON.parse(file.toString()) as { cells: SavedCell[] };
  const shown = notebook.getCells().map(({ document, metadata, outputs }): SavedCell =>
    ({ source: document.getText(), metadata: metadata.metadata as object | undefined, outputs: [...outputs] }));
  return !isDeepStrictEqual(shown.map(editableParts), cells.map(editableParts));
}

function editableParts({ source, metadata, outputs = [] }: SavedCell): unknown {
  return {
    text: [source].flat().join("").replaceAll("\r\n", "\n"),
    // VS Code adds this key by itself.
    metadata: { ...metadata, vscode: undefined },
    hasOutputs: outputs.length > 0,
  };
}
