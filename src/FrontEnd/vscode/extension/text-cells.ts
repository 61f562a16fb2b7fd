// Tells the Markdown renderer about each cell's prediction, question or exercise, and saves the reader's answers.
import * as vscode from "vscode";
import { toSaved } from "../../shared/verdict";
import type { Prediction, TextRequest, TextState } from "../contract";
import { type CellAnswer, moveAnswers, readAnswers, saveAnswer } from "./answers";
import { headingsOf, idOf, isCode, isOurs, keyOf, markersOf, textOf } from "./cells";
import { openAt } from "./opening";
import { runWithoutScrolling } from "./verdicts";
import { courseOf } from "./workspace";

const PREDICT = /^\*\*Predict\.\*\*/m;
const warned = new Set<string>();
/** The experiments whose verdict has to wait for their result. */
const running = new WeakSet<vscode.NotebookCell>();

type Answers = Record<string, CellAnswer>;
/** Sends a text its state. `fresh` has the guess that was just made, which may have failed to save. */
type Send = (to: vscode.NotebookCell, fresh?: Answers) => void;

export function answerTextCells(context: vscode.ExtensionContext): vscode.Disposable {
  const channel = vscode.notebooks.createRendererMessaging("fundamentals.text");
  return channel.onDidReceiveMessage(async ({ editor, message }) => {
    const [{ notebook }, request] = [editor, message as TextRequest];
    const cell = notebook.getCells().find(({ metadata }) => metadata.id === request.key);
    if (!cell || !isOurs(notebook)) return;
    const send: Send = (to, fresh) => {
      const state = stateOf(to, { ...guarded(() => readAnswers(notebook.uri.fsPath)), ...fresh }, context);
      const experiment = state.verdict && experimentBefore(to);
      if (experiment && fresh?.[keyOf(experiment)]) state.scrollTo = experiment.outputs.map(idOf)[0];
      void channel.postMessage(state, editor);
    };

    switch (request.type) {
      case "load": return send(cell);
      case "link": return follow(notebook, request.href, request.text);
      case "pick": return guarded(() => saveAnswer(notebook.uri.fsPath, request.key, { picks: { [request.revision]: request.picks } }));
      case "guess": return predict(editor, cell, request.guess, send);
    }
  });
}

export function followRenames(): vscode.Disposable {
  return vscode.workspace.onDidRenameFiles(({ files }) => {
    for (const { oldUri, newUri } of files) guarded(() => moveAnswers(oldUri.fsPath, newUri.fsPath));
  });
}

async function predict(
  editor: vscode.NotebookEditor, cell: vscode.NotebookCell, picked: string | undefined, send: Send,
): Promise<void> {
  const { notebook } = cell;
  const experiment = experimentAfter(cell);
  const answer = experiment && markersOf(experiment).answer;
  if (!experiment || !answer) return;
  // A text field in a Markdown cell doesn't receive what is typed.
  const placeHolder = answer.unit ? `a number, in ${answer.unit}` : "a number";
  const typed = picked ?? await vscode.window.showInputBox({ prompt: answer.question, placeHolder, ignoreFocusOut: true });
  if (!typed?.trim()) return;

  const change = { guess: toSaved(typed.trim(), answer) };
  guarded(() => saveAnswer(notebook.uri.fsPath, keyOf(experiment), change));
  const fresh = { [keyOf(experiment)]: change };
  running.add(experiment);
  try {
    send(cell, fresh);
    // VS Code doesn't draw a new output of a cell outside the window, so there would be nothing to scroll to.
    editor.revealRange(new vscode.NotebookRange(experiment.index, experiment.index + 1));
    await runWithoutScrolling([experiment], notebook.uri);
  } finally {
    running.delete(experiment);
  }
  const explanation = notebook.getCells().filter((each) => experimentBefore(each) === experiment);
  const results = explanation.filter((each) => isCode(each) && each.outputs.length === 0);
  const finished = results.length > 0 ? runWithoutScrolling(results, notebook.uri) : undefined;
  for (const text of explanation.filter((each) => !isCode(each))) send(text, fresh);
  await finished;
}

function stateOf(cell: vscode.NotebookCell, answers: Answers, context: vscode.ExtensionContext): TextState {
  const key = keyOf(cell);
  const predictionOf = (experiment: vscode.NotebookCell): Prediction => {
    const { answer, guesses = [] } = markersOf(experiment);
    return { answer: answer!, choices: guesses.map(String), saved: answers[keyOf(experiment)]?.guess };
  };
  const [next, previous] = [experimentAfter(cell), experimentBefore(cell)];
  const state: TextState = { key, picks: answers[key]?.picks ?? {}, isRevealed: false };
  if (next) state.prediction = predictionOf(next);
  const saved = previous && !running.has(previous) && answers[keyOf(previous)]?.guess;
  if (saved) {
    state.isRevealed = true;
    const isFirstText = previous.index + codeAfter(previous).length + 1 === cell.index;
    if (isFirstText) state.verdict = { ...predictionOf(previous), saved };
  }
  const checks = Object.entries(courseOf(context).help);
  for (const code of codeAfter(cell).filter((each) => markersOf(each).tags?.includes("exercise"))) {
    const html = checks.find(([check]) => textOf(code).includes(check))?.[1];
    if (html) state.help ??= { html, minutes: markersOf(code).minutes };
  }
  return state;
}

/** The code cells up to the next text. */
function codeAfter({ notebook, index }: vscode.NotebookCell): vscode.NotebookCell[] {
  const below = notebook.getCells().slice(index + 1);
  const end = below.findIndex((cell) => !isCode(cell));
  return end < 0 ? below : below.slice(0, end);
}

/** The cell whose output this text asks the reader to predict. */
function experimentAfter(text: vscode.NotebookCell): vscode.NotebookCell | undefined {
  return PREDICT.test(textOf(text)) ? codeAfter(text).find((cell) => markersOf(cell).answer) : undefined;
}

/** The predicted cell that this cell explains. An explanation ends at the next heading or prediction. */
function experimentBefore({ notebook, index }: vscode.NotebookCell): vscode.NotebookCell | undefined {
  const nearest = notebook.getCells().slice(0, index)
    .findLast((cell) => markersOf(cell).answer ?? (headingsOf(cell).length > 0 || (!isCode(cell) && PREDICT.test(textOf(cell)))));
  return nearest && isCode(nearest) ? nearest : undefined;
}

async function follow(notebook: vscode.NotebookDocument, href: string, text: string): Promise<void> {
  const [path = "", anchor] = href.split("#").map(decodeURIComponent);
  const uri = vscode.Uri.joinPath(notebook.uri, "..", path);
  if (path.endsWith(".ipynb")) await openAt(uri, [anchor ?? text]);
  else await vscode.commands.executeCommand("markdown.showPreview", uri.with({ fragment: anchor }));
}

/** Without its file the course still works, so the reader is told once. */
function guarded<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    const message = `Your answers aren't being saved. ${(error as Error).message}`;
    if (!warned.has(message)) void vscode.window.showWarningMessage(message);
    warned.add(message);
    return undefined;
  }
}
