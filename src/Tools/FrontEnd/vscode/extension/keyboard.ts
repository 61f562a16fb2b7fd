// The focus can't enter a text cell, so one command offers its buttons and folds in a quick pick.
import * as vscode from "vscode";
import type { KeyboardMessage, KeyboardRequest, Menu, TextRequest } from "../contract";
import { hasResult, isCode, isInView, isOurs, keyOf, markersOf } from "./cells";

export function addKeyboardAccess(): vscode.Disposable {
  const channel = vscode.notebooks.createRendererMessaging("fundamentals.text");
  const post = (message: KeyboardMessage, editor: vscode.NotebookEditor): unknown =>
    channel.postMessage(message, editor);

  const offer = async ({ key, title, labels }: Menu, editor: vscode.NotebookEditor): Promise<void> => {
    const label = await vscode.window.showQuickPick(labels, { title, placeHolder: "Choose one, and press Enter" });
    const cell = editor.notebook.getCells().find(({ metadata }) => metadata.id === key);
    if (label === undefined || !cell) return;
    if (!isInView(editor, cell)) editor.revealRange(new vscode.NotebookRange(cell.index, cell.index + 1));
    post({ type: "press", key, label }, editor);
  };

  return vscode.Disposable.from(
    vscode.commands.registerCommand("fundamentals.answer", () => {
      const editor = vscode.window.activeNotebookEditor;
      if (!editor || !isOurs(editor.notebook)) return tell("Open one of the course's notebooks first.");
      if (!vscode.workspace.isTrusted) return tell("Run a code cell and trust the folder first.");
      return post({ type: "list", keys: textsToOffer(editor).map(keyOf) }, editor);
    }),
    channel.onDidReceiveMessage(({ editor, message }) => {
      const request = message as KeyboardRequest | TextRequest;
      if (request.type === "announce") tell(request.text);
      if (request.type !== "offer") return;
      if (request.menu) void offer(request.menu, editor);
      else tell("There is nothing to answer here. Select a prediction, a question, an exercise or a folded answer.");
    }),
  );
}

/** Lists the texts that the reader may mean, the likeliest first. */
function textsToOffer(editor: vscode.NotebookEditor): vscode.NotebookCell[] {
  const cells = editor.notebook.getCells();
  const visible = cells.filter((cell) => isInView(editor, cell));
  // Scrolling leaves the selection behind.
  const selected = visible.find(({ index }) => index === editor.selection.start);
  const own = selected && isCode(selected) ? textAbout(selected) : selected;
  return [...own ? [own] : [], ...visible.filter((cell) => !isCode(cell))];
}

/** A task or a prediction comes before its code, and an edit to try comes after it. */
function textAbout(code: vscode.NotebookCell): vscode.NotebookCell | undefined {
  const texts = code.notebook.getCells().filter((cell) => !isCode(cell));
  const above = texts.findLast(({ index }) => index < code.index);
  const below = texts.find(({ index }) => index > code.index);
  const remaining = code.notebook.getCells().slice(code.index, below?.index);
  const awaitsPrediction = remaining.some((cell) => markersOf(cell).answer && !hasResult(cell));
  const isExercise = remaining.some((cell) => markersOf(cell).tags?.includes("exercise"));
  return awaitsPrediction || isExercise ? above : below;
}

function tell(text: string): void {
  // A notification turns Markdown's links into real ones, which can run commands.
  void vscode.window.showInformationMessage(text.replaceAll("](", "] ("));
}
