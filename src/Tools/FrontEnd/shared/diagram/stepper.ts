// The buttons that step or play through a diagram.
import { button, element } from "../../dom";
import type { Step } from "./markers";
import { type Playable, STEP_MS, WIN_MS } from "./pace";

export class Stepper implements Playable {
  readonly caption = element("p", { className: "caption", role: "status" });
  readonly buttons: HTMLElement[];
  readonly #play = button("Play", () => (this.#timer === undefined ? this.#advance() : this.#pause()));
  readonly #count = element("span", { className: "count" });
  /** The current step counting from 1, or 0 for the whole diagram. */
  #position = 0;
  #timer: number | undefined;
  /** Sentences would pass too quickly to be read, and would move the page. */
  #isQuick = false;

  constructor(private readonly steps: Step[], private readonly show: (step: Step | undefined) => void) {
    const back = button("Back", () => this.#step(this.#position - 1));
    this.buttons = [back, this.#play, button("Step", () => this.#step(this.#position + 1)), this.#count];
    this.#count.textContent = `${steps.length} steps`;
  }

  playQuickly(): void {
    this.#step(0);
    this.#isQuick = true;
    this.#advance();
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
    this.caption.textContent = this.#isQuick ? "" : step?.text ?? "";
    this.show(step);
  }

  #advance(): void {
    this.#move(this.#position + 1);
    if (this.#position === 0 || !this.caption.isConnected) return this.#pause();
    this.#play.textContent = "Pause";
    const ms = this.#isQuick ? Math.min(STEP_MS, WIN_MS / this.steps.length) : STEP_MS;
    this.#timer = window.setTimeout(() => this.#advance(), ms);
  }

  #pause(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#isQuick = false;
    this.#play.textContent = "Play";
  }
}
