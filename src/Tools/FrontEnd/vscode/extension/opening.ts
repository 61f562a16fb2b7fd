// Prepares one of the course's notebooks when it's opened: folds its scaffolding and selects our kernel.
import * as vscode from "vscode";
import { takeRequestedNotebook } from "../handover";
import { codeCells, headingsOf, isInView, isLeftToStarter, isOurs, markersOf, rangeOf } from "./cells";
import { showExplainingCode } from "./explanations";
import { answersOf } from "./notebook-answers";
import { notebookTabs, redrawOnceTrusted, reopen } from "./reopening";
import { findWorkspace } from "./workspace";

const { executeCommand } = vscode.commands;

/** For each notebook, the cell that a link leads to, which mustn't end up inside a fold. */
const destinations = new WeakMap<vscode.NotebookDocument, number>();

/**
 * The notebooks that are opening at the reader's place. Their selection says nothing about where to go, because a
 * tab that was closed behind another notebook comes back with that notebook's selection.
 */
const resuming = new WeakSet<vscode.NotebookDocument>();

/** What the reader has selected since a notebook began to open. On a slow machine, that comes before our last step. */
const readersSelections = new WeakMap<vscode.NotebookDocument, vscode.NotebookRange>();

/** The indexes of the first visible cell and of the selected one. */
interface Place {
  top: number;
  selected: number;
  showsSelected: boolean;
}

/** Above the game that a chapter opens with, there are only the title, setup code and at most a heading. */
export const LAST_OPENER_CELL = 4;

/** The scroll to that game doesn't count as leaving the top, because it happens again the next time. */
const isAtTop = ({ selected, top }: Place): boolean => selected === 0 && top <= LAST_OPENER_CELL;

const placeKey = (notebook: vscode.Uri): string => `place ${notebook.toString()}`;

/** The editors that have been folded and scrolled to their place. */
const placed = new WeakSet<vscode.NotebookEditor>();
const read = new vscode.EventEmitter<vscode.NotebookEditor>();

/** Fires when the reader turns to a notebook, scrolls it or selects a cell. */
export const onDidRead = read.event;

const openedAtTop = new vscode.EventEmitter<vscode.NotebookEditor>();

/** Fires when a notebook has been folded, and neither a link nor the reader's place leads further down. */
export const onDidOpenAtTop = openedAtTop.event;

export function prepareNotebooks(context: vscode.ExtensionContext, controller: string): vscode.Disposable {
  const prepared = new WeakSet<vscode.NotebookEditor>();
  const prepare = async (editor: vscode.NotebookEditor | undefined): Promise<void> => {
    if (!editor || !isOurs(editor.notebook) || prepared.has(editor)) return;
    // The editor becomes active before it has cells, and until then the commands silently do nothing.
    if (editor !== vscode.window.activeNotebookEditor || editor.visibleRanges.every((range) => range.isEmpty)) return;
    prepared.add(editor);
    await selectOnce(context, editor, controller);
    const place = context.workspaceState.get<Place>(placeKey(editor.notebook.uri));
    await fold(editor, resuming.has(editor.notebook) ? place : undefined);
    // If it has closed meanwhile, the destination belongs to the notebook's next editor.
    if (!vscode.window.visibleNotebookEditors.includes(editor)) return void prepared.delete(editor);
    restorePlace(editor, place);
    placed.add(editor);
    const showsTop = place ? isAtTop(place) : editor.visibleRanges[0]?.start === 0;
    if (showsTop && editor.selection.start === 0) openedAtTop.fire(editor);
    read.fire(editor);
  };
  const remember = (editor: vscode.NotebookEditor): void => {
    const [ranges, selected] = [editor.visibleRanges.filter((range) => !range.isEmpty), editor.selection.start];
    if (!placed.has(editor) || !ranges[0]) return;
    const showsSelected = ranges.some(({ start, end }) => start <= selected && selected < end);
    const place: Place = { top: ranges[0].start, selected, showsSelected };
    void context.workspaceState.update(placeKey(editor.notebook.uri), place);
    read.fire(editor);
  };
  const welcomed = welcome(context);
  void welcomed.then(() => prepare(vscode.window.activeNotebookEditor));
  return vscode.Disposable.from(
    vscode.workspace.onDidGrantWorkspaceTrust(redrawOnceTrusted),
    // If the workspace is already open, the starter only brings its window to the front.
    vscode.window.onDidChangeWindowState(({ focused }) => focused && welcomed.then(openRequested)),
    vscode.window.onDidChangeActiveNotebookEditor(prepare),
    vscode.window.onDidChangeActiveNotebookEditor((editor) => editor && remember(editor)),
    vscode.window.onDidChangeNotebookEditorVisibleRanges(({ notebookEditor }) => prepare(notebookEditor)),
    vscode.window.onDidChangeNotebookEditorVisibleRanges(({ notebookEditor }) => remember(notebookEditor)),
    vscode.window.onDidChangeNotebookEditorSelection(({ notebookEditor }) => {
      if (prepared.has(notebookEditor)) noteSelection(notebookEditor);
      remember(notebookEditor);
    }),
  );
}

/** VS Code doesn't say who moved the selection, so this rules out the cells that opening and folding select. */
function noteSelection({ notebook, selection }: vscode.NotebookEditor): void {
  if (selection.start === findGoingDeeper(notebook)) return;
  if ([0, destinations.get(notebook)].includes(selection.start)) readersSelections.delete(notebook);
  else readersSelections.set(notebook, selection);
}

/** VS Code restores a position in pixels before it has measured the text, and so lands several cells too far down. */
function restorePlace(editor: vscode.NotebookEditor, place: Place | undefined): void {
  const isResuming = resuming.delete(editor.notebook);
  // A link or a search result has selected a cell of its own.
  const hasOwnSelection = !isResuming && ![0, place?.selected].includes(editor.selection.start);
  const isLedElsewhere = destinations.delete(editor.notebook) || hasOwnSelection;
  if (!place || isLedElsewhere) return;
  editor.selection = new vscode.NotebookRange(place.selected, place.selected + 1);
  const isThere = place.showsSelected
    ? isInView(editor, editor.notebook.cellAt(place.selected))
    : place.top === editor.visibleRanges[0]?.start;
  if (isThere && !isAtTop(place)) return;
  // Anywhere below the top, the cells above would push it out of the window once they have been measured.
  const index = place.showsSelected || isAtTop(place) ? place.selected : place.top;
  editor.revealRange(new vscode.NotebookRange(index, index + 1), vscode.NotebookEditorRevealType.AtTop);
}

/** Opens a notebook where the reader left it, or else at a cell. */
export function resume(context: vscode.ExtensionContext, uri: vscode.Uri, cell: number): Promise<void> {
  const hasPlace = context.workspaceState.get(placeKey(uri)) !== undefined;
  return openAt(uri, hasPlace ? [] : cell);
}

/** Opens a notebook at a cell, or at the first of the headings that it has. Anchors match their headings too. */
export async function openAt(uri: vscode.Uri, place: number | string[]): Promise<void> {
  const notebook = await vscode.workspace.openNotebookDocument(uri);
  const index = typeof place === "number" ? Math.min(place, notebook.cellCount - 1) : findHeading(notebook, place);
  if (index === undefined) return showAtReadersPlace(notebook);
  destinations.set(notebook, index);
  readersSelections.delete(notebook);
  const range = new vscode.NotebookRange(index, index + 1);
  const editor = await vscode.window.showNotebookDocument(notebook, { selections: [range] });
  const deeper = findGoingDeeper(notebook);
  const mayBeFolded = deeper !== undefined && deeper <= index;
  if (mayBeFolded) await executeCommand("notebook.unfold", { index: deeper, levels: 1, direction: "down" });
  const hasReaderMoved = readersSelections.has(notebook) && editor.selection.start !== index;
  if (mayBeFolded || !hasReaderMoved) {
    editor.selection = range;
    editor.revealRange(range, vscode.NotebookEditorRevealType.AtTop);
  }
  // Otherwise the next editor of this notebook would open here too, instead of at the reader's place.
  if (placed.has(editor)) destinations.delete(notebook);
}

async function showAtReadersPlace(notebook: vscode.NotebookDocument): Promise<void> {
  resuming.add(notebook);
  const editor = await vscode.window.showNotebookDocument(notebook);
  if (placed.has(editor)) resuming.delete(notebook);
}

export function findHeading(notebook: vscode.NotebookDocument, names: string[]): number | undefined {
  const letters = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
  return names.flatMap((name) =>
    notebook.getCells().filter((cell) => headingsOf(cell).some((heading) => letters(heading) === letters(name))))[0]?.index;
}

export function findGoingDeeper(notebook: vscode.NotebookDocument): number | undefined {
  return notebook.getCells().find((cell) => headingsOf(cell)[0]?.startsWith("Going deeper"))?.index;
}

async function fold(editor: vscode.NotebookEditor, resumeAt: Place | undefined): Promise<void> {
  const { notebook, visibleRanges } = editor;
  await foldScaffolding(notebook);
  await showExplainingCode(notebook, answersOf(notebook));
  // Until now, a change may have been VS Code restoring the tab's old selection.
  readersSelections.delete(notebook);
  // On a slow machine, the reader may have clicked a cell in the meantime.
  const { selection } = editor;
  const deeper = findGoingDeeper(notebook);
  const { selected, top } = resumeAt ?? { selected: selection.start, top: visibleRanges[0]?.start ?? 0 };
  const place = Math.max(selected, top, destinations.get(notebook) ?? 0);
  if (deeper === undefined || place >= deeper) return;
  if (editor !== vscode.window.activeNotebookEditor) return;
  await executeCommand("notebook.fold", { index: deeper, levels: 1, direction: "down" });
  // Folding selects the heading.
  const index = readersSelections.get(notebook)?.start ?? destinations.get(notebook) ?? selection.start;
  editor.selection = new vscode.NotebookRange(index, index + 1);
}

/** Unfolds everything else, because a tab that was closed behind another notebook comes back with that one's folds. */
async function foldScaffolding(notebook: vscode.NotebookDocument): Promise<void> {
  const cells = notebook.getCells();
  const scaffolding = codeCells(notebook).filter((cell) => markersOf(cell).jupyter?.source_hidden);
  const applyTo = (targets: vscode.NotebookCell[], command: string): unknown =>
    targets.length > 0 && executeCommand(command, { ranges: targets.map(rangeOf), document: notebook.uri });
  await Promise.all([
    applyTo(scaffolding, "notebook.cell.collapseCellInput"),
    applyTo(cells.filter((cell) => !scaffolding.includes(cell)), "notebook.cell.expandCellInput"),
    // This one can't be told a notebook.
    vscode.window.activeNotebookEditor?.notebook === notebook && executeCommand("notebook.cell.expandAllCellOutputs"),
  ]);
}

// VS Code doesn't select a preferred kernel while the Jupyter extension is installed.
// It remembers each notebook's kernel, so a reader who then picks another one keeps it.
async function selectOnce(context: vscode.ExtensionContext, editor: vscode.NotebookEditor, id: string): Promise<void> {
  const key = `selected ${editor.notebook.uri.toString()}`;
  if (context.workspaceState.get(key) || isLeftToStarter(editor.notebook.uri)) return;
  await executeCommand("notebook.selectKernel", { notebookEditor: editor, id, extension: context.extension.id });
  await context.workspaceState.update(key, true);
}

// A notebook that opened before this extension did lacks its renderers, or even shows as JSON.
async function welcome(context: vscode.ExtensionContext): Promise<void> {
  if (!findWorkspace()) return;
  const isFirstTime = !context.workspaceState.get("welcomed");
  await context.workspaceState.update("welcomed", true);
  // A remote window lays itself out before it has read the workspace's settings.
  if (isFirstTime) await executeCommand("workbench.action.closeAuxiliaryBar");
  // VS Code starts with the Explorer, which lists the chapters out of order. It only suits work on the shop's files.
  const isEditingFile = vscode.window.tabGroups.activeTabGroup.activeTab?.input instanceof vscode.TabInputText;
  if (isFirstTime) await executeCommand("workbench.view.extension.fundamentals");
  else if (!isEditingFile) await executeCommand("fundamentals.course.focus", { preserveFocus: true });
  const halfOpen = notebookTabs().filter(({ tab }) => isFirstTime || tab.input instanceof vscode.TabInputText);
  if (halfOpen.length > 0) await reopen(halfOpen);
  const wasRequested = await openRequested();
  if (isFirstTime && !wasRequested && halfOpen.length === 0) await executeCommand("fundamentals.goBack");
}

/** Opens the notebook that the reader ran in the clone. The clone's own window leaves the request for the next one. */
async function openRequested(): Promise<boolean> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath;
  const path = folder && takeRequestedNotebook(folder);
  if (path) await openAt(vscode.Uri.file(path), []);
  return Boolean(path);
}
