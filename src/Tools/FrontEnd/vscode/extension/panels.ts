// Answers the renderer's control panels.
import * as vscode from "vscode";
import { CONTROLS_MIME_TYPE } from "../../shared/controls/state";
import { hash } from "../../shared/hash";
import type { CodeEdited, ControlRequest, ControlResponse, PanelKey } from "../contract";
import { codeCells, isLeftToStarter, keyOf } from "./cells";
import { openAt } from "./opening";
import { IS_PREVIEW, type OwnCopy } from "./own-copy";
import { findNextRound } from "./round-places";
import { featsIn, saveFeat } from "./rounds";
import type { Runner } from "./runner";
import { openExplanation } from "./text-cells";
import { runWithoutScrolling } from "./verdicts";

const NO_TRUST = "Trust this folder to use these controls.";
const NO_KERNEL = "Select the kernel “C# (Course)” to use these controls.";
const USE_COPY = `${IS_PREVIEW} Choose Open My Copy in the notification to use these controls.`;
const USE_STARTER = `${IS_PREVIEW} Press Run All to get your own copy.`;
const NO_RUN = "The cell couldn't run.";

/** @param runnerOf Returns undefined unless the notebook has our kernel selected. */
export function answerPanels(
  context: vscode.ExtensionContext,
  ownCopy: OwnCopy,
  runnerOf: (notebook: vscode.NotebookDocument) => Runner | undefined,
): vscode.Disposable {
  const channel = vscode.notebooks.createRendererMessaging("fundamentals.chart");
  const edits = vscode.workspace.onDidChangeNotebookDocument(({ notebook, cellChanges }) => {
    const cells = codeCells(notebook);
    const first = cells.findIndex((each) => cellChanges.some(({ cell, document }) => document && cell === each));
    if (first < 0) return;
    const message: CodeEdited = { type: "edited", cells: cells.slice(first).map(keyOf) };
    const editors = vscode.window.visibleNotebookEditors.filter((editor) => editor.notebook === notebook);
    for (const editor of editors) void channel.postMessage(message, editor);
  });
  const requests = channel.onDidReceiveMessage(async ({ editor, message }) => {
    const [request, runner] = [message as ControlRequest, runnerOf(editor.notebook)];
    if (request.type === "stop") return runner?.interrupt();
    if (request.type === "won") return openExplanation(editor, request.cell);
    const key = request.key ?? findPanel(editor.notebook, request.hash);
    const nextRound = (): number | undefined => key && findNextRound(context, editor.notebook, key[0]);
    if (request.type === "next") return goTo(editor.notebook, nextRound());
    const { id } = request;
    const send = (response: ControlResponse): void => void channel.postMessage(response, editor);
    if (request.type === "feats") {
      if (key && request.feat) saveFeat(editor.notebook, key, request.feat);
      const feats = key ? featsIn(editor.notebook, key) : [];
      return send({ id, type: "feats", feats, hasNextRound: nextRound() !== undefined });
    }
    if (request.type === "compare") {
      return send({ id, type: "compared", isEdited: !key || !runner || runner.isEdited(key[0]) });
    }
    try {
      const cell = codeCells(editor.notebook).find((each) => keyOf(each) === key?.[0]);
      if (!key || !cell) throw new Error(NO_RUN);
      if (!runner && ownCopy.offer(editor.notebook)) throw new Error(USE_COPY);
      // A control may be the first thing that a reader tries. Running its cell makes VS Code ask for trust.
      if (!vscode.workspace.isTrusted) void runWithoutScrolling([cell], editor.notebook.uri);
      if (!runner) throw new Error(explainMissingKernel(editor.notebook));
      const state = await runner.move(cell, key[1], request.positions);
      if (state) return send({ id, type: "moved", state, key });
      send({ id, type: "running", key });
      await runner.run([cell], { isForMove: true });
      if (runner.controlOf(cell, key[1]) === undefined) throw new Error(NO_RUN);
      send({ id, type: "ready" });
    } catch (error) {
      send({ id, type: "failed", message: (error as Error).message });
    }
  });
  return vscode.Disposable.from(edits, requests);
}

async function goTo({ uri }: vscode.NotebookDocument, cell: number | undefined): Promise<void> {
  if (cell === undefined) return;
  await openAt(uri, cell);
  // Otherwise the keyboard's focus would stay on the button, which is now out of view.
  await vscode.commands.executeCommand("notebook.cell.quitEdit");
}

function explainMissingKernel({ uri }: vscode.NotebookDocument): string {
  if (!vscode.workspace.isTrusted) return NO_TRUST;
  return isLeftToStarter(uri) ? USE_STARTER : NO_KERNEL;
}

/** Finds a panel that was loaded from the file. A renderer isn't told an output's cell, so it sends a hash. */
function findPanel(notebook: vscode.NotebookDocument, wanted: string): PanelKey | undefined {
  for (const cell of codeCells(notebook)) {
    const panels = cell.outputs.flatMap(({ items }) => items).filter(({ mime }) => mime === CONTROLS_MIME_TYPE);
    const position = panels.findIndex(({ data }) => hash(new TextDecoder().decode(data)) === wanted);
    if (position >= 0) return [keyOf(cell), position];
  }
  return undefined;
}
