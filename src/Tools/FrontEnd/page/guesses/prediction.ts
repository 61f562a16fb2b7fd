// One prediction: its form, and the output and text that stay folded until the reader answers.
import type { PredictionAnswer } from "../../contract";
import { required } from "../../dom";
import { showGuess } from "../../shared/guess";
import { toSaved } from "../../shared/verdict";

export class Prediction {
  readonly key: string;
  readonly input: HTMLInputElement;
  /** Each button with the choice that it stands for. Its label may be a translation. */
  readonly choices: Map<HTMLButtonElement, string>;
  /** The cell's output and the rest of its section. */
  readonly folded: [HTMLElement, Element];

  readonly #answer: PredictionAnswer | undefined;
  /** Marks where the form was, for a guess that arrives later from another tab or an import. */
  readonly #place = document.createComment("guess");
  /** The guess on show, which is empty if there is none, and the element with its verdict. */
  #shown: { saved: string; result?: HTMLElement } = { saved: "" };

  constructor(readonly form: HTMLFormElement) {
    const cell = form.parentElement!;
    form.after(this.#place);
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
    if (this.isOpen) document.dispatchEvent(new Event("unfolded"));
    if (saved && saved !== this.#shown.saved) {
      const result = showGuess(saved, this.#answer, [...this.choices.values()]);
      this.#shown.result?.remove();
      this.#place.before(result);
      this.#shown = { saved, result };
    }
    this.form.remove();
    return this.#shown.result ?? this.folded[0];
  }

  drawCharts(): Promise<unknown> {
    return Promise.all(this.folded.map(async (part) => window.drawCharts?.(part)));
  }
}
