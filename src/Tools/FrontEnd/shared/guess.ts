// Shows a reader's prediction together with the verdict on it.
import type { PredictionAnswer } from "../contract";
import { element } from "../dom";
import { describe, judge, type Verdict } from "./verdict";

const verdictTexts: Record<Verdict, string> = { exact: "✔ Correct.", close: "✔ Close enough.", wrong: "✘ Not quite." };

/** @param saved The guess, as `toSaved` returned it. */
export function showGuess(saved: string, answer: PredictionAnswer | undefined, choices: string[]): HTMLElement {
  const verdict = answer ? [verdictLine(saved, answer, choices)] : [];
  return element("div", { className: "prediction" }, guessLine(saved, answer), ...verdict);
}

/** Shows only the guess, without the question that was saved with it. */
export function guessLine(saved: string, answer: PredictionAnswer | undefined): HTMLElement {
  const question = answer?.question ?? "";
  const guess = saved.startsWith(question) ? saved.slice(question.length).trim() : saved;
  return element("p", { className: "guessed" }, element("strong", {}, "You predicted"), ` ${guess}`);
}

function verdictLine(saved: string, answer: PredictionAnswer, choices: string[]): HTMLElement {
  const verdict = judge(saved, answer, choices);
  const line = element("p", { className: "guess-verdict" });
  if (verdict) {
    line.dataset.verdict = verdict;
    line.append(element("strong", {}, verdictTexts[verdict]), " ");
  }
  if (answer.question && !saved.startsWith(answer.question)) line.append(`${answer.question} `);
  if (verdict !== "exact") line.append(`The answer: ${describe(answer)}. `);
  line.append(element("span", { className: "if-edited" }, "This refers to the original code, without your edits."));
  return line;
}
