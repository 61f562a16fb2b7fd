// Shift+Enter runs a cell, and moves on when it's pressed again. VS Code would do both at once, but a result can fill
// the window, and the next key would then delete or convert a selected cell that the reader can't see.
import * as vscode from "vscode";
import { isCode, isInView, rangeOf } from "./cells";
import { verdictOutputsOf } from "./verdicts";

const { executeCommand } = vscode.commands;

export function addStepping(): vscode.Disposable {
  /** The cell that the last press ran, while it stays selected. */
  let ran: { cell: vscode.NotebookCell; version: number } | undefined;
  const hasJustRun = (cell: vscode.NotebookCell): boolean =>
    ran?.cell === cell && ran.version === cell.document.version;

  const step = async (): Promise<void> => {
    const editor = vscode.window.activeNotebookEditor;
    if (!editor || editor.notebook.cellCount === 0) return;
    const cell = editor.notebook.cellAt(editor.selection.start);
    if (!isCode(cell) || hasJustRun(cell)) return moveOn(cell);
    ran = { cell, version: cell.document.version };
    void run(editor, cell).then(() => { if (hasJustRun(cell)) showResult(editor, cell); });
  };

  // Each of several quick presses has to see the selection that the one before it left.
  let steps = Promise.resolve();
  return vscode.Disposable.from(
    vscode.commands.registerCommand("fundamentals.step", () => steps = steps.then(step, step)),
    vscode.window.onDidChangeNotebookEditorSelection(({ notebookEditor: { notebook, selection } }) => {
      if (ran?.cell.notebook === notebook && ran.cell.index !== selection.start) ran = undefined;
    }),
  );
}

async function run(editor: vscode.NotebookEditor, cell: vscode.NotebookCell): Promise<void> {
  if (!isInView(editor, cell)) editor.revealRange(editor.selection);
  await executeCommand("notebook.cell.execute", { ranges: [rangeOf(cell)], document: cell.notebook.uri });
}

function showResult(editor: vscode.NotebookEditor, cell: vscode.NotebookCell): void {
  // A check or a search scrolls to its verdict, however it was run.
  if (cell.outputs.length === 0 || verdictOutputsOf(cell).length > 0) return;
  editor.revealRange(editor.selection, vscode.NotebookEditorRevealType.AtTop);
}

async function moveOn({ index, notebook }: vscode.NotebookCell): Promise<void> {
  await executeCommand("notebook.cell.quitEdit");
  // Unlike setting the selection, this skips a folded section.
  await executeCommand(index + 1 < notebook.cellCount ? "list.focusDown" : "notebook.cell.insertCodeCellBelow");
}
