// Go to Definition, into another cell or the library's source.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as vscode from "vscode";
import { cellWith, codeCells, rangeOf } from "./cells";
import { contextOf, SELECTOR } from "./language";
import type { Sessions } from "./sessions";
import { findWorkspace } from "./workspace";

/** Editing the source has no effect on the notebooks, and documents with a scheme of their own are read-only. */
const SCHEME = "course-source";

export function addDefinitions(sessions: Sessions): vscode.Disposable {
  let destination: vscode.NotebookCell | undefined;

  return vscode.Disposable.from(
    vscode.languages.registerDefinitionProvider(SELECTOR, {
      async provideDefinition(document, at, token) {
        const [cell, workspace] = [cellWith(document), findWorkspace()];
        if (!cell) return undefined;
        const input = { ...contextOf(cell), position: document.offsetAt(at), sources: workspace ? join(workspace, "src") : null };
        const found = await sessions.find(cell.notebook)?.engine.query("define", input, token).catch(() => undefined);
        if (!found) return undefined;
        destination = found.cell === null ? undefined : codeCells(cell.notebook)[found.cell];
        const uri = destination?.document.uri ?? vscode.Uri.file(found.file!).with({ scheme: SCHEME });
        return new vscode.Location(uri, new vscode.Position(found.line, found.column));
      },
    }),
    vscode.workspace.registerTextDocumentContentProvider(SCHEME, {
      provideTextDocumentContent: (uri) => readFileSync(uri.with({ scheme: "file" }).fsPath, "utf8"),
    }),
    // VS Code selects a folded cell without opening it. It also asks for definitions that the reader doesn't go to.
    vscode.window.onDidChangeNotebookEditorSelection(({ notebookEditor: { notebook, selection } }) => {
      if (destination?.notebook !== notebook || destination.index !== selection.start) return;
      void vscode.commands.executeCommand("notebook.cell.expandCellInput", { ranges: [rangeOf(destination)], document: notebook.uri });
      destination = undefined;
    }),
  );
}
