// Tells the Markdown renderer about each cell's prediction, question or exercise, and saves the reader's answers.
import * as vscode from "vscode";
import { keyOfGuess, toSaved } from "../../shared/verdict";
import type { FrameStarted, OpenExplanation, Prediction, TextRequest, TextState } from "../contract";
import { type CellAnswer, moveAnswers, saveAnswer } from "./answers";
import { codeCells, headingsOf, idOf, isCode, isOurs, isOwnLesson, keyOf, markersOf, textOf } from "./cells";
import {
  explanationKey, explanationOf, explanationStateOf, hideClosedOutputs, isClosed, showExplainingCode,
} from "./explanations";
import { asksForPrediction, gameExplainedBy, hasReadersResult, predictionAnsweredBy } from "./lesson-answers";
import { exerciseIn } from "./lesson-files";
import { type Answers, answersOf, guarded } from "./notebook-answers";
import { openAt } from "./opening";
import { runWithoutScrolling } from "./verdicts";
import { courseOf } from "./workspace";

/** The experiments whose verdict has to wait for their result. */
const running = new WeakSet<vscode.NotebookCell>();

/** Sends a text its state. `fresh` has the guess that was just made, which may have failed to save. */
type Send = (to: vscode.NotebookCell, fresh?: Answers) => void;

export function answerTextCells(context: vscode.ExtensionContext): vscode.Disposable {
  const channel = vscode.notebooks.createRendererMessaging("fundamentals.text");
  return channel.onDidReceiveMessage(async ({ editor, message }) => {
    const [{ notebook }, request] = [editor, message as TextRequest];
    const cell = notebook.getCells().find(({ metadata }) => metadata.id === request.key);
    if (!cell || !isOurs(notebook)) return;
    const send: Send = (to, fresh) => {
      const state = stateOf(to, { ...answersOf(notebook), ...fresh }, context);
      const experiment = state.verdict && experimentBefore(to);
      if (experiment && fresh?.[keyOf(experiment)]) state.scrollTo = experiment.outputs.map(idOf)[0];
      void channel.postMessage(state, editor);
    };

    switch (request.type) {
      case "load": return send(cell);
      case "explain": return openExplanation(editor, gameExplainedBy(cell)!);
      case "link": return follow(notebook, request.href, request.text);
      case "pick": return guarded(() => saveAnswer(notebook.uri.fsPath, request.key, { picks: { [request.revision]: request.picks } }));
      case "guess": return predict(editor, cell, request.guess, send);
    }
  });
}

/** Opens an explanation once its experiment has run, however the reader ran it. */
export function openExplanations(context: vscode.ExtensionContext): vscode.Disposable {
  const channel = vscode.notebooks.createRendererMessaging("fundamentals.text");
  const update = (editor: vscode.NotebookEditor): void => {
    const { notebook } = editor;
    if (!isOurs(notebook)) return;
    const answers = answersOf(notebook);
    const explanations = notebook.getCells().filter((cell) => !isCode(cell) && followsResult(cell));
    for (const text of explanations) void channel.postMessage(stateOf(text, answers, context), editor);
  };
  return vscode.Disposable.from(
    vscode.workspace.onDidChangeNotebookDocument(({ notebook, cellChanges }) => {
      const hasRunEnded = cellChanges.some(({ executionSummary }) => executionSummary?.timing);
      if (!hasRunEnded) return;
      vscode.window.visibleNotebookEditors.filter((editor) => editor.notebook === notebook).forEach(update);
    }),
    // A run can end while its notebook is behind another tab.
    vscode.window.onDidChangeVisibleNotebookEditors((editors) => editors.forEach(update)),
  );
}

/** Opens the explanation of a game for good. */
export async function openExplanation(editor: vscode.NotebookEditor, game: string): Promise<void> {
  const { notebook } = editor;
  const saved = answersOf(notebook);
  const cells = explanationOf(notebook, game).filter((cell) => isClosed(cell, saved));
  if (cells.length === 0) return;
  const opened: CellAnswer = { guess: "" };
  guarded(() => saveAnswer(notebook.uri.fsPath, explanationKey(game), opened));
  const channel = vscode.notebooks.createRendererMessaging("fundamentals.text");
  const message: OpenExplanation = { explained: cells.map(keyOf) };
  void channel.postMessage(message, editor);
  const answers = { ...saved, [explanationKey(game)]: opened };
  hideClosedOutputs(notebook, answers, unansweredIn(notebook, answers));
  await showExplainingCode(notebook, answers);
}

/** Keeps the pictures of closed explanations hidden, in each new frame and through each run. */
export function hideExplainingOutputs(): vscode.Disposable {
  const update = (notebook: vscode.NotebookDocument): void => {
    if (!isOurs(notebook)) return;
    const answers = answersOf(notebook);
    hideClosedOutputs(notebook, answers, unansweredIn(notebook, answers));
  };
  return vscode.Disposable.from(
    vscode.notebooks.createRendererMessaging("fundamentals.text").onDidReceiveMessage(({ editor, message }) => {
      if ((message as FrameStarted).type === "started") update(editor.notebook);
    }),
    vscode.workspace.onDidChangeNotebookDocument(({ notebook, contentChanges, cellChanges }) => {
      const mayBeHidden = (cell: vscode.NotebookCell): boolean =>
        isOwnLesson(notebook) || gameExplainedBy(cell) !== undefined;
      const hasNewOutputs = cellChanges.some(({ cell, outputs }) => outputs && mayBeHidden(cell));
      if (hasNewOutputs || contentChanges.length > 0) update(notebook);
    }),
    vscode.window.onDidChangeVisibleNotebookEditors((editors) => editors.forEach(({ notebook }) => update(notebook))),
  );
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
    return { answer: answer!, choices: guesses.map(String), saved: guessFor(experiment, answers) };
  };
  const [next, previous] = [experimentAfter(cell), experimentBefore(cell)];
  const state: TextState = { key, picks: answers[key]?.picks ?? {}, isRevealed: followsResult(cell) };
  state.explanation = explanationStateOf(cell, answers);
  state.needsAnswerFold = predictionAnsweredBy(cell) !== undefined;
  if (next) state.prediction = predictionOf(next);
  const saved = previous && !running.has(previous) && guessFor(previous, answers);
  if (saved) {
    state.isRevealed = true;
    const isFirstText = previous.index + codeAfter(previous).length + 1 === cell.index;
    if (isFirstText) state.verdict = { ...predictionOf(previous), saved };
  }
  const checks = Object.entries(courseOf(context).help);
  for (const code of codeAfter(cell).filter((each) => markersOf(each).tags?.includes("exercise"))) {
    const html = checks.find(([check]) => textOf(code).includes(check))?.[1];
    if (html ?? exerciseIn(textOf(code))) state.help ??= { html, minutes: markersOf(code).minutes };
  }
  return state;
}

function guessFor(experiment: vscode.NotebookCell, answers: Answers): string | undefined {
  const experiments = experiment.notebook.getCells().filter((cell) => markersOf(cell).answer);
  const questions = new Map(experiments.map((cell) => [keyOf(cell), markersOf(cell).answer!.question]));
  const guesses = Object.fromEntries(Object.entries(answers).map(([key, { guess }]) => [key, guess]));
  return guesses[keyOfGuess(keyOf(experiment), questions, guesses)];
}

/** The code cells of a lesson whose saved results would give away a prediction that is still open. */
const unansweredIn = (notebook: vscode.NotebookDocument, answers: Answers): vscode.NotebookCell[] =>
  codeCells(notebook).filter((cell) => {
    const experiment = predictionAnsweredBy(cell);
    return experiment && !guessFor(experiment, answers) && ![experiment, cell].some(hasReadersResult);
  });

const endsExplanation = (cell: vscode.NotebookCell): boolean => headingsOf(cell).length > 0 || asksForPrediction(cell);

/** Whether a prediction's result is on show above this text. Not every prediction has a cell with an `answer`. */
function followsResult(text: vscode.NotebookCell): boolean {
  const above = text.notebook.getCells().slice(0, text.index);
  const prompt = above.findLast(endsExplanation);
  if (!prompt || !asksForPrediction(prompt)) return false;
  const first = experimentAfter(prompt) ?? prompt;
  return !running.has(first) && above.slice(first.index).some(hasReadersResult);
}

/** The code cells up to the next text. */
function codeAfter({ notebook, index }: vscode.NotebookCell): vscode.NotebookCell[] {
  const below = notebook.getCells().slice(index + 1);
  const end = below.findIndex((cell) => !isCode(cell));
  return end < 0 ? below : below.slice(0, end);
}

/** The cell whose output this text asks the reader to predict. */
function experimentAfter(text: vscode.NotebookCell): vscode.NotebookCell | undefined {
  return asksForPrediction(text) ? codeAfter(text).find((cell) => markersOf(cell).answer) : undefined;
}

/** The predicted cell that this cell explains. */
function experimentBefore({ notebook, index }: vscode.NotebookCell): vscode.NotebookCell | undefined {
  const nearest = notebook.getCells().slice(0, index)
    .findLast((cell) => markersOf(cell).answer ?? endsExplanation(cell));
  return nearest && isCode(nearest) ? nearest : undefined;
}

async function follow(notebook: vscode.NotebookDocument, href: string, text: string): Promise<void> {
  const [path = "", anchor] = href.split("#").map(decodeURIComponent);
  const uri = vscode.Uri.joinPath(notebook.uri, "..", path);
  if (path.endsWith(".ipynb")) await openAt(uri, [anchor ?? text]);
  else await vscode.commands.executeCommand("markdown.showPreview", uri.with({ fragment: anchor }));
}
