// Reopens the notebooks whose frames VS Code has drawn wrongly, which only a new editor repairs.
import * as vscode from "vscode";
import { isOurs, NOTEBOOK_TYPE } from "./cells";
import { runWithoutScrolling, showVerdict, verdictOutputsOf } from "./verdicts";

/**
 * If a cell's run asked for trust, its request follows the grant. Closing its tab before then would lose it.
 * The cost is that a guess made during this wait doesn't scroll to its result.
 */
const AWAIT_RUN_MS = 4000;

let isDrawn = vscode.workspace.isTrusted;
let redrawn: Promise<void> | undefined;

export interface FileTab {
  tab: vscode.Tab;
  uri: vscode.Uri;
}

/** Lists the tabs of saved notebooks, including those that show one as JSON. */
export function notebookTabs(): FileTab[] {
  return vscode.window.tabGroups.all.flatMap((group) => group.tabs).flatMap((tab) => {
    const { input } = tab;
    const isFile = input instanceof vscode.TabInputText || input instanceof vscode.TabInputNotebook;
    if (!isFile || input.uri.scheme !== "file" || !input.uri.path.endsWith(".ipynb")) return [];
    return [{ tab, uri: input.uri }];
  });
}

export async function reopen(tabs: FileTab[]): Promise<void> {
  const rank = ({ tab }: FileTab): number => tab.isActive ? 1 + Number(tab.group.isActive) : 0;
  // The one that is opened last stays in front.
  const places = tabs.toSorted((a, b) => rank(a) - rank(b)).map(({ tab, uri }) => ({ uri, viewColumn: tab.group.viewColumn }));
  for (const { tab, uri } of tabs) if (tab.isDirty) await vscode.workspace.save(uri);
  await vscode.window.tabGroups.close(tabs.map(({ tab }) => tab));
  for (const { uri, viewColumn } of places) {
    await vscode.commands.executeCommand("vscode.openWith", uri, NOTEBOOK_TYPE, { preview: false, viewColumn });
  }
}

/** Granting trust reloads each notebook's frame, which loses the pictures that were drawn and shows folded ones. */
export const redrawOnceTrusted = (): unknown => setTimeout(() => void redraw(), AWAIT_RUN_MS);

function redraw(): Promise<void> {
  const isCourse = ({ uri }: FileTab): boolean =>
    vscode.workspace.notebookDocuments.some((notebook) => notebook.uri.path === uri.path && isOurs(notebook));
  return redrawn ??= reopen(notebookTabs().filter(isCourse)).catch(console.error).finally(() => { isDrawn = true; });
}

/** Takes over the run that asked for trust, because its cells close with their tab. Returns false for any other. */
export function runAfterRedraw(notebook: vscode.NotebookDocument, cells: vscode.NotebookCell[]): boolean {
  if (isDrawn) return false;
  const indexes = cells.map(({ index }) => index);
  void redraw().then(() => runAndReveal(notebook.uri, indexes));
  return true;
}

async function runAndReveal(uri: vscode.Uri, indexes: number[]): Promise<void> {
  const notebook = await vscode.workspace.openNotebookDocument(uri);
  const cells = indexes.map((index) => notebook.cellAt(index));
  await runWithoutScrolling(cells, uri);
  const editor = vscode.window.activeNotebookEditor;
  if (editor?.notebook.uri.path !== uri.path) return;
  if (cells.length === 1 && verdictOutputsOf(cells[0]!).length > 0) return showVerdict(editor, cells[0]!);
  // By now the text above the cell has been measured, which can push the cell out of view.
  editor.revealRange(editor.selection, vscode.NotebookEditorRevealType.InCenterIfOutsideViewport);
}
