// Marks the results that an edit has made stale, in their cell's status bar and in the output itself.
import * as vscode from "vscode";
import type { ShowStale, StaleRequest } from "../contract";
import { codeCells, idOf, keyOf, NOTEBOOK_TYPE, rangeOf } from "./cells";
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

  const channel = vscode.notebooks.createRendererMessaging("fundamentals.text");
  const markOutputs = (editor: vscode.NotebookEditor): void => {
    const session = sessions.find(editor.notebook);
    const cells = session ? [...staleIn(session)].filter(({ outputs }) => outputs.length > 0) : [];
    const message: ShowStale = { stale: cells.map((cell) => ({ key: keyOf(cell), outputId: idOf(cell.outputs[0]!) })) };
    void channel.postMessage(message, editor);
  };

  return vscode.Disposable.from(
    sessions.onDidChange(() => {
      stale = new Map();
      vscode.window.visibleNotebookEditors.forEach(markOutputs);
    }),
    vscode.window.onDidChangeVisibleNotebookEditors((editors) => editors.forEach(markOutputs)),
    channel.onDidReceiveMessage(({ editor, message }) => {
      const request = message as StaleRequest;
      if (request.type === "started") markOutputs(editor);
      if (request.type === "update") update(editor.notebook, request.cell);
    }),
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

function update(notebook: vscode.NotebookDocument, key: string): void {
  const ranges = codeCells(notebook).filter((cell) => keyOf(cell) === key).map(rangeOf);
  if (ranges.length === 0) return;
  void vscode.commands.executeCommand("notebook.cell.execute", { ranges, document: notebook.uri });
}

function notice(cell: vscode.NotebookCell): vscode.NotebookCellStatusBarItem {
  const item = new vscode.NotebookCellStatusBarItem("$(warning) Out of date", vscode.NotebookCellStatusBarAlignment.Left);
  item.tooltip = "This cell or one that it depends on has changed. Click to update the result.";
  item.command = { title: "Run", command: "notebook.cell.execute", arguments: [{ ranges: [rangeOf(cell)], document: cell.notebook.uri }] };
  return item;
}
