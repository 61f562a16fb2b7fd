// Shows a reader's prediction together with the verdict on it.
import type { PredictionAnswer } from "../contract";
import { element } from "../dom";
import { describe, judge, type Verdict } from "./verdict";

const verdictTexts: Record<Verdict, string> = { exact: "✔ Correct.", close: "✔ Close enough.", wrong: "✘ Not quite." };

/** @param saved The guess, as `toSaved` returned it. */
export function showGuess(saved: string, answer: PredictionAnswer | undefined, choices: string[]): HTMLElement {
  const question = answer?.question;
  const result = element("div", { className: "prediction" });
  const isToQuestion = question !== undefined && saved.startsWith(question);
  if (isToQuestion) result.append(element("p", {}, question));
  const guess = isToQuestion ? saved.slice(question.length).trim() : saved;
  result.append(element("p", { className: "guessed" }, element("strong", {}, "You predicted"), ` ${guess}`));
  if (answer) result.append(verdictLine(saved, answer, choices));
  return result;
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
  line.append(element("span", { className: "if-edited" }, "This refers to the book's code, without your edits."));
  return line;
}
