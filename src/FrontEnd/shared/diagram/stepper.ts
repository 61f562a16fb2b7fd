// The buttons that step or play through a diagram.
import { button, element } from "../../dom";
import type { Step } from "./markers";

/** Long enough to read a step's sentence. */
const readingMs = (text: string): number => 1200 + 35 * text.length;

export class Stepper {
  readonly caption = element("p", { className: "caption", role: "status" });
  readonly buttons: HTMLElement[];
  readonly #play = button("Play", () => (this.#timer === undefined ? this.#advance() : this.#pause()));
  readonly #count = element("span", { className: "count" });
  /** The current step counting from 1, or 0 for the whole diagram. */
  #position = 0;
  #timer: number | undefined;

  constructor(private readonly steps: Step[], private readonly show: (step: Step | undefined) => void) {
    const back = button("Back", () => this.#step(this.#position - 1));
    this.buttons = [back, this.#play, button("Step", () => this.#step(this.#position + 1)), this.#count];
    this.#count.textContent = `${steps.length} steps`;
  }

  /** Handles a key that was pressed on one of the buttons, and says whether it was one of the stepper's. */
  press(key: string): boolean {
    const position = this.#position;
    const target = new Map([["ArrowLeft", position - 1], ["ArrowRight", position + 1], ["Home", 1], ["End", 0]]).get(key);
    if (target !== undefined) this.#step(target);
    return target !== undefined;
  }

  #step(position: number): void {
    this.#pause();
    this.#move(position);
  }

  #move(position: number): void {
    const count = this.steps.length;
    this.#position = (position + count + 1) % (count + 1);
    const step = this.steps[this.#position - 1];
    this.#count.textContent = step ? `${this.#position} of ${count}` : `${count} steps`;
    this.caption.textContent = step?.text ?? "";
    this.show(step);
  }

  #advance(): void {
    this.#move(this.#position + 1);
    if (this.#position === 0 || !this.caption.isConnected) return this.#pause();
    this.#play.textContent = "Pause";
    this.#timer = window.setTimeout(() => this.#advance(), readingMs(this.caption.textContent));
  }

  #pause(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#play.textContent = "Play";
  }
}
