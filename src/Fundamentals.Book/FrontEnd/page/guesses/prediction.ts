// One prediction: its form, and the output and text that stay folded until the reader answers.
import type { PredictionAnswer } from "../../contract";
import { element, required } from "../../dom";
import { describe, judge, toSaved, type Verdict } from "./verdict";

const verdictTexts: Record<Verdict, string> = { exact: "✔ Correct.", close: "✔ Close enough.", wrong: "✘ Not quite." };

export class Prediction {
  readonly key: string;
  readonly input: HTMLInputElement;
  /** Each button with the choice that it stands for. Its label may be a translation. */
  readonly choices: Map<HTMLButtonElement, string>;
  /** The cell's output and the rest of its section. */
  readonly folded: [HTMLElement, Element];

  readonly #answer: PredictionAnswer | undefined;

  constructor(readonly form: HTMLFormElement) {
    const cell = form.parentElement!;
    this.key = cell.dataset.key!;
    this.input = required(form, "input");
    const buttons = [...form.querySelectorAll<HTMLButtonElement>(".picks button")];
    this.choices = new Map(buttons.map((button) => [button, button.dataset.choice!]));
    this.folded = [required(cell, ".outputs"), cell.nextElementSibling!];
    this.#answer = form.dataset.answer ? JSON.parse(form.dataset.answer) as PredictionAnswer : undefined;
  }

  get isOpen(): boolean {
    return this.form.isConnected;
  }

  toSaved(guess: string): string {
    return toSaved(guess, this.#answer);
  }

  /** Unfolds the answer, and returns the element that now comes first: the guess if there is one, or the output. */
  reveal(saved = ""): HTMLElement {
    for (const part of this.folded) part.classList.remove("folded");
    if (!saved) {
      this.form.remove();
      return this.folded[0];
    }

    const question = this.#answer?.question;
    const result = element("div", { className: "prediction" });
    const isToQuestion = question !== undefined && saved.startsWith(question);
    if (isToQuestion) result.append(element("p", {}, question));
    const guess = isToQuestion ? saved.slice(question.length).trim() : saved;
    result.append(element("p", { className: "guessed" }, element("strong", {}, "You predicted"), ` ${guess}`));
    if (this.#answer) result.append(this.#verdict(saved, this.#answer));
    this.form.replaceWith(result);
    return result;
  }

  drawCharts(): Promise<unknown> {
    return Promise.all(this.folded.map(async (part) => window.drawCharts?.(part)));
  }

  #verdict(saved: string, answer: PredictionAnswer): HTMLElement {
    const verdict = judge(saved, answer, [...this.choices.values()]);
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
}
