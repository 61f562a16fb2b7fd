// Marks the outputs that an edit has made stale.
import * as vscode from "vscode";
import { NOTEBOOK_TYPE, rangeOf } from "./cells";
import type { Session, Sessions } from "./sessions";

/** How long typing must pause before the edit is analyzed. */
const PAUSE_MS = 400;

export function markStaleOutputs(sessions: Sessions): vscode.Disposable {
  let stale = new Map<Session, Set<vscode.NotebookCell>>();
  let timer: NodeJS.Timeout | undefined;
  const staleIn = (session: Session): Set<vscode.NotebookCell> => {
    const { dependencies } = session;
    if (!stale.has(session)) {
      stale.set(session, new Set(dependencies.graph?.filter((node) => dependencies.isStale(node)).map(({ cell }) => cell)));
    }
    return stale.get(session)!;
  };

  return vscode.Disposable.from(
    sessions.onDidChange(() => { stale = new Map(); }),
    vscode.notebooks.registerNotebookCellStatusBarItemProvider(NOTEBOOK_TYPE, {
      onDidChangeCellStatusBarItems: sessions.onDidChange,
      provideCellStatusBarItems(cell) {
        const session = sessions.find(cell.notebook);
        return session && staleIn(session).has(cell) ? notice(cell) : undefined;
      },
    }),
    vscode.workspace.onDidChangeNotebookDocument(({ notebook, contentChanges, cellChanges }) => {
      const isEdit = contentChanges.length > 0
        || cellChanges.some(({ cell, document }) => document && cell.kind === vscode.NotebookCellKind.Code);
      if (!isEdit) return;
      clearTimeout(timer);
      // The next run analyzes again and reports any failure.
      timer = setTimeout(() => void sessions.find(notebook)?.analyze().catch(() => {}), PAUSE_MS);
    }),
  );
}

function notice(cell: vscode.NotebookCell): vscode.NotebookCellStatusBarItem {
  const item = new vscode.NotebookCellStatusBarItem("$(warning) Out of date", vscode.NotebookCellStatusBarAlignment.Left);
  item.tooltip = "This cell or one that it depends on has changed. Click to update the result.";
  item.command = { title: "Run", command: "notebook.cell.execute", arguments: [{ ranges: [rangeOf(cell)], document: cell.notebook.uri }] };
  return item;
}
