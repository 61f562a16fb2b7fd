// Shift+Enter. VS Code scrolls to the next cell, which pushes the result out of view, so the workspace turns that off.
import * as vscode from "vscode";
import { verdictOutputsOf } from "./verdicts";

export function addStepping(): vscode.Disposable {
  return vscode.commands.registerCommand("fundamentals.step", async () => {
    const editor = vscode.window.activeNotebookEditor;
    if (!editor) return;
    const cell = editor.notebook.cellAt(editor.selection.start);
    await vscode.commands.executeCommand("notebook.cell.executeAndSelectBelow");
    // The reader may have moved on while the cell ran.
    if (editor.selection.start !== cell.index + 1) return;
    // A check or a search scrolls to its verdict, however it was run.
    if (verdictOutputsOf(cell).length > 0) return;
    if (cell.outputs.length === 0) editor.revealRange(editor.selection);
    else editor.revealRange(new vscode.NotebookRange(cell.index, cell.index + 1), vscode.NotebookEditorRevealType.AtTop);
  });
}
