// Brings the result of a check, a search, a round or the tour's experiment into view, because code can fill a window.
import * as vscode from "vscode";
import { CHART_MIME_TYPE, type ShowControls, type ShowVerdict } from "../contract";
import { codeCells, idOf, isInView, markersOf, metadataOf, rangeOf } from "./cells";
import { isError, isGamePanel, isVerdict, plainTextOf } from "./outputs";

const unfollowed = new WeakSet<vscode.NotebookCell>();

/** Runs cells for a caller that does its own scrolling, because two scrolls at once would pull against each other. */
export async function runWithoutScrolling(cells: vscode.NotebookCell[], document: vscode.Uri): Promise<void> {
  for (const cell of cells) unfollowed.add(cell);
  try {
    await vscode.commands.executeCommand("notebook.cell.execute", { ranges: cells.map(rangeOf), document });
  } finally {
    for (const cell of cells) unfollowed.delete(cell);
  }
}

/** Finds a game, a verdict with the chart above it, or an exercise's error. In the tour, any result. */
export function verdictOutputsOf(cell: vscode.NotebookCell): vscode.NotebookCellOutput[] {
  const { outputs } = cell;
  const isExercise = markersOf(cell).tags?.includes("exercise") ?? false;
  const last = outputs.findLastIndex((output) =>
    isVerdict(output) || isGamePanel(output) || (isExercise && isError(output)));
  const isInTour = metadataOf(cell.notebook).course?.original === "tour.ipynb";
  if (last < 0) return isInTour ? outputs.slice(-1) : [];
  const hasChart = outputs[last - 1]?.items.some(({ mime }) => mime === CHART_MIME_TYPE);
  return outputs.slice(hasChart ? last - 1 : last, last + 1);
}

/** Waits for a run that has just started, and scrolls to its verdict unless the reader has moved on. */
export async function showVerdictAfter(
  run: Promise<void>, cell: vscode.NotebookCell, redrawn: () => Promise<void>,
): Promise<void> {
  const editor = vscode.window.activeNotebookEditor;
  if (editor?.notebook !== cell.notebook || unfollowed.has(cell)) return run;
  const hasMovedOn = watchReader(editor, cell);
  await run;
  if (hasMovedOn()) return;
  const game = gameAfter(cell);
  if (!game) return showVerdict(editor, cell);
  // Its panel is about to be replaced. The design's run mustn't wait for that, or Shift+Enter would too.
  void redrawn().then(() => hasMovedOn() ? undefined : showGame(editor, game));
}

/** A round's design has no result of its own, and the next cell's panel judges it. */
function gameAfter(design: vscode.NotebookCell): vscode.NotebookCell | undefined {
  const next = codeCells(design.notebook).find(({ index }) => index > design.index);
  return design.outputs.length === 0 && next?.outputs.some(isGamePanel) ? next : undefined;
}

async function showGame(editor: vscode.NotebookEditor, game: vscode.NotebookCell): Promise<void> {
  const panel = game.outputs.find(isGamePanel);
  if (!panel) return showVerdict(editor, game);
  if (!isInView(editor, game)) await center(editor, game);
  send(editor, game, { controlsOf: idOf(panel) });
}

// An output outside the window keeps its old position when the code above it grows, so it can't be measured before this.
function center(editor: vscode.NotebookEditor, { index }: vscode.NotebookCell): Promise<void> {
  return new Promise((resolve) => {
    const listener = vscode.window.onDidChangeNotebookEditorVisibleRanges(() => {
      listener.dispose();
      resolve();
    });
    editor.revealRange(new vscode.NotebookRange(index, index + 1), vscode.NotebookEditorRevealType.InCenter);
  });
}

export function showVerdict(editor: vscode.NotebookEditor, cell: vscode.NotebookCell): void {
  const outputs = verdictOutputsOf(cell);
  if (outputs.length > 0) send(editor, cell, { outputIds: outputs.map(idOf), text: plainTextOf(outputs.at(-1)!) });
}

function send(editor: vscode.NotebookEditor, cell: vscode.NotebookCell, message: ShowVerdict | ShowControls): void {
  // VS Code doesn't draw a new output of a cell outside the window.
  if (!isInView(editor, cell)) editor.revealRange(new vscode.NotebookRange(cell.index, cell.index + 1));
  void vscode.notebooks.createRendererMessaging("fundamentals.text").postMessage(message, editor);
}

/** Returns a function that tells whether the reader has since turned to something other than the cell's result. */
function watchReader(editor: vscode.NotebookEditor, cell: vscode.NotebookCell): () => boolean {
  const topCell = (): number => editor.visibleRanges[0]?.start ?? 0;
  const before = { top: topCell(), selected: editor.selection.start, version: cell.document.version };
  return () => {
    const hasLeft = vscode.window.activeNotebookEditor !== editor;
    const hasTyped = cell.document.version !== before.version;
    const hasSelectedAnother = ![before.selected, cell.index].includes(editor.selection.start);
    const hasScrolledAway = topCell() < before.top || topCell() > Math.max(before.top, cell.index);
    return hasLeft || hasTyped || hasSelectedAnother || hasScrolledAway;
  };
}
