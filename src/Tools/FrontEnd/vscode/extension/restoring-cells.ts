// Restore This Cell. It repairs one thing at a time, so that undoing a stray key never costs the reader's code.
import * as vscode from "vscode";
import { CellVersions } from "./cell-versions";
import { isCode, keyOf, textOf } from "./cells";
import { findEdition } from "./editions";
import { cellsIn, type FileCell, missingAround, sourceOf } from "./notebook-files";
import { isError } from "./outputs";

const tell = vscode.window.showInformationMessage;

export async function restoreCell(cell: vscode.NotebookCell, context: vscode.ExtensionContext): Promise<void> {
  const versions = new CellVersions(context.workspaceState, cell.notebook.uri.toString());
  const file = findEdition(cell.notebook, context);
  if (!file) return void explainMissingEdition(cell, versions);
  const originals = cellsIn(file);
  const original = originals.find(({ id }) => id === keyOf(cell));
  if (!original) return void tell("This cell isn't in the course's chapter, so it has no original.");
  const isConverted = isCode(cell) !== (original.cell_type === "code");
  if (isConverted) return restoreKind(cell, original);
  if (await restoreNeighbors(cell, originals)) return;
  await restoreText(cell, sourceOf(original), versions);
}

/** The cell may have been restored before the upgrade, so the reader's versions are still on offer. */
async function explainMissingEdition(cell: vscode.NotebookCell, versions: CellVersions): Promise<void> {
  const message = "This cell's original isn't available, because the notebook is from an earlier version of the "
    + "course. Nothing has changed. To take back your edits, press Ctrl+Z in the cell.";
  const earlier = versions.of(keyOf(cell));
  if (!await tell(message, ...earlier.length > 0 ? ["Show My Versions"] : [])) return;
  const chosen = await chooseVersion(earlier, textOf(cell));
  if (chosen === undefined) return;
  await versions.keep(keyOf(cell), textOf(cell));
  await setText(cell, chosen);
}

async function restoreKind(cell: vscode.NotebookCell, original: FileCell): Promise<void> {
  const range = new vscode.NotebookRange(cell.index, cell.index + 1);
  const restored = dataOf({ ...original, source: textOf(cell) });
  await apply(cell.notebook, [vscode.NotebookEdit.replaceCells(range, [restored])]);
  void tell(`This is a ${original.cell_type === "code" ? "code" : "text"} cell again.`);
}

/** Returns false if no cell next to this one has been deleted. */
async function restoreNeighbors({ notebook, index }: vscode.NotebookCell, originals: FileCell[]): Promise<boolean> {
  const { above, below } = missingAround(originals, notebook.getCells().map(keyOf), index);
  const count = above.length + below.length;
  if (count === 0) return false;
  await apply(notebook, [
    vscode.NotebookEdit.insertCells(index + 1, below.map(dataOf)),
    vscode.NotebookEdit.insertCells(index, above.map(dataOf)),
  ]);
  void tell(`Brought back ${count === 1 ? "a deleted cell" : `${count} deleted cells`} next to this one.`);
  return true;
}

/** Keeps the edits to deleted course cells, which Restore This Cell then offers. */
export async function keepDeletedEdits(
  { notebook, contentChanges }: vscode.NotebookDocumentChangeEvent, context: vscode.ExtensionContext,
): Promise<void> {
  const file = findEdition(notebook, context);
  if (!file) return;
  const versions = new CellVersions(context.workspaceState, notebook.uri.toString());
  const originals = cellsIn(file);
  for (const cell of contentChanges.flatMap(({ removedCells }) => removedCells)) {
    // `keyOf` knows only the cells that are still in the notebook.
    const key = cell.metadata.id as string;
    const original = originals.find(({ id }) => id === key);
    if (original && textOf(cell) !== sourceOf(original)) await versions.keep(key, textOf(cell));
  }
}

/** The reader's text is remembered, so restoring the cell again offers it, also in a later window. */
async function restoreText(cell: vscode.NotebookCell, original: string, versions: CellVersions): Promise<void> {
  const replaceText = async (text: string): Promise<void> => {
    if (textOf(cell) !== original) await versions.keep(keyOf(cell), textOf(cell));
    await setText(cell, text);
  };
  const isEdited = textOf(cell) !== original;
  if (isEdited) {
    await replaceText(original);
    await clearErrors(cell);
  }
  const earlier = versions.of(keyOf(cell));
  if (earlier.length === 0) return void tell("This cell is unchanged.");
  const message = isEdited ? "Restored the cell." : "This cell is already restored, and your version is kept.";
  void tell(message, "Undo").then(async (undo) => {
    if (!undo) return;
    const chosen = isEdited || earlier.length === 1 ? earlier[0] : await chooseVersion(earlier, original);
    if (chosen !== undefined) await replaceText(chosen);
  });
}

/** The errors of the reader's version would stay, under code that doesn't have them. */
async function clearErrors(cell: vscode.NotebookCell): Promise<void> {
  const editor = vscode.window.activeNotebookEditor;
  // The command can't be told a cell.
  const isSelected = editor?.notebook === cell.notebook && editor.selection.start === cell.index;
  if (isSelected && cell.outputs.some(isError)) await vscode.commands.executeCommand("notebook.cell.clearOutputs");
}

async function chooseVersion(versions: string[], original: string): Promise<string | undefined> {
  const originalLines = new Set(original.split("\n"));
  const items = versions.map((text, index) => ({
    label: `Version ${versions.length - index}`,
    detail: text.split("\n").filter((line) => !originalLines.has(line)).map((line) => line.trim()).join(" "),
    text,
  }));
  const chosen = await vscode.window.showQuickPick(items, { title: "Which of your versions? The newest is first." });
  return chosen?.text;
}

function dataOf(cell: FileCell): vscode.NotebookCellData {
  const data = cell.cell_type === "code"
    ? new vscode.NotebookCellData(vscode.NotebookCellKind.Code, sourceOf(cell), "csharp")
    : new vscode.NotebookCellData(vscode.NotebookCellKind.Markup, sourceOf(cell), "markdown");
  data.metadata = { id: cell.id, metadata: cell.metadata };
  return data;
}

async function apply({ uri }: vscode.NotebookDocument, changes: vscode.NotebookEdit[]): Promise<void> {
  const edit = new vscode.WorkspaceEdit();
  edit.set(uri, changes);
  await vscode.workspace.applyEdit(edit);
}

async function setText({ document }: vscode.NotebookCell, text: string): Promise<void> {
  const edit = new vscode.WorkspaceEdit();
  edit.replace(document.uri, new vscode.Range(0, 0, document.lineCount, 0), text);
  await vscode.workspace.applyEdit(edit);
}
