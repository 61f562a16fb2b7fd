// Keeps the answer to each prediction, and the explanation of each game, folded until the reader has tried or asks.
import { required } from "../../dom";
import { readQuestions } from "../../saved-work/ui";
import { keyOfGuess } from "../../shared/verdict";
import { Explanation } from "./explanation";
import { Prediction } from "./prediction";

const root = document.documentElement;
const questions = readQuestions();
const predictions = [...document.querySelectorAll<HTMLFormElement>("form.guess")].map((form) => new Prediction(form));
const explanations = Explanation.findAll();

function setAsking(isOn: boolean): void {
  window.changeSetting("predict", isOn ? "on" : "off");
}

function savedGuess({ key }: Prediction, guesses = window.book.work.guesses): string | undefined {
  return guesses[keyOfGuess(key, questions, guesses)];
}

/** Shows the guesses that come from another tab, an import or an undo. */
function followSavedGuesses(): void {
  if (root.dataset.predict !== "on") return;
  const { guesses } = window.book.work;
  for (const prediction of predictions) {
    const saved = savedGuess(prediction, guesses);
    if (saved === undefined) continue;
    const wasOpen = prediction.isOpen;
    prediction.reveal(saved);
    if (wasOpen) void prediction.drawCharts();
  }
  void explain(({ key }) => key in guesses);
}

/** An empty guess means that the reader skipped the question. */
function submit(prediction: Prediction, guess: string): void {
  const saved = prediction.toSaved(guess);
  window.book.work.guesses = { ...window.book.work.guesses, [prediction.key]: saved };
  // The form had the focus, and a screen reader should continue with the verdict.
  const shown = prediction.reveal(savedGuess(prediction));
  shown.tabIndex = -1;
  shown.focus({ preventScroll: true });
  void prediction.drawCharts().then(() => bringIntoView(shown, prediction.folded[0]));
}

/** Scrolls just far enough to show the result, but never past the verdict above it. */
function bringIntoView(verdict: HTMLElement, result: HTMLElement): void {
  if (document.activeElement !== verdict) return;
  result.scrollIntoView({ block: "nearest" });
  verdict.scrollIntoView({ block: "nearest" });
}

function unfold(matches: (prediction: Prediction) => boolean): Promise<unknown> {
  const open = predictions.filter((prediction) => prediction.isOpen && matches(prediction));
  for (const prediction of open) prediction.reveal();
  // Sections nest, so one prediction's charts may be inside another's section.
  const outermost = open.filter((inner) => !open.some((outer) => outer.folded[1].contains(inner.folded[0])));
  return Promise.all(outermost.map((prediction) => prediction.drawCharts()));
}

/** Unfolds explanations for good, and resolves when their charts are drawn. */
function explain(matches: (explanation: Explanation) => boolean): Promise<unknown> {
  const closed = explanations.filter((explanation) => explanation.isClosed && matches(explanation));
  for (const explanation of closed) {
    window.book.work.guesses = { ...window.book.work.guesses, [explanation.key]: "" };
    explanation.reveal();
  }
  return Promise.all(closed.map((explanation) => explanation.drawCharts()));
}

/** Nobody can play on paper. */
function explainWhilePrinting(): void {
  const closed = (): Explanation[] => explanations.filter(({ isClosed }) => isClosed);
  addEventListener("beforeprint", () => {
    for (const explanation of closed()) {
      explanation.setFolded(false);
      void explanation.drawCharts();
    }
  });
  addEventListener("afterprint", () => {
    for (const explanation of closed()) explanation.setFolded(true);
  });
}

function listen(prediction: Prediction): void {
  const { form, input } = prediction;
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (input.value.trim()) submit(prediction, input.value.trim());
    else input.focus();
  });
  for (const [button, choice] of prediction.choices) {
    button.addEventListener("click", () => submit(prediction, choice));
  }
  required(form, ".show").addEventListener("click", () => submit(prediction, ""));
  required(form, ".always").addEventListener("click", () => {
    setAsking(false);
    void unfold(() => true);
    void explain(() => true);
  });
}

/** Unfolds the answers that hide an element, and resolves when their charts are drawn. */
export function unfoldAround(target: Element): Promise<unknown> {
  const hidesTarget = ({ folded }: Prediction | Explanation): boolean => folded.some((part) => part.contains(target));
  return Promise.all([explain(hidesTarget), unfold(hidesTarget)]);
}

/** Unfolds the answers under a section's heading, and resolves when their charts are drawn. */
export function unfoldSection(heading: Element): Promise<unknown> {
  if (!heading.matches("h2, h3, h4")) return Promise.resolve();
  const headings = [...document.querySelectorAll("article .prose > :is(h2, h3, h4)")];
  const next = headings.find((other) => precedes(heading, other) && other.tagName <= heading.tagName);
  const isInSection = (part: Element): boolean => {
    const isBetween = precedes(heading, part) && (!next || precedes(part, next));
    // A link to "Going deeper" doesn't open its subsections.
    return isBetween && part.closest(".deeper") === heading.closest(".deeper");
  };
  return Promise.all([explain(({ folded }) => folded.some(isInSection)), unfold(({ form }) => isInSection(form))]);
}

function precedes(first: Element, second: Element): boolean {
  return Boolean(first.compareDocumentPosition(second) & Node.DOCUMENT_POSITION_FOLLOWING);
}

// This runs before charts.js, so the page draws the charts that are unfolded here along with the rest.
for (const prediction of predictions) {
  listen(prediction);
  const saved = root.dataset.predict === "on" ? savedGuess(prediction) : "";
  if (saved !== undefined) prediction.reveal(saved);
}
for (const explanation of explanations) {
  explanation.onRequest(() => void explain((each) => each === explanation));
  if (root.dataset.predict !== "on" || explanation.key in window.book.work.guesses) explanation.reveal();
}
explainWhilePrinting();

window.book.work.store.onChange(followSavedGuesses);
window.book.setAsking = setAsking;
window.book.askGuess = (cell) => {
  const input = cell.querySelector<HTMLInputElement>(".guess input");
  input?.focus();
  return input !== null;
};
