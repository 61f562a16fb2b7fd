// The button and the slider that play a run, such as a QueuePlayback.
import { button, element } from "../../dom";
import { type Playable, prefersStillness, WIN_MS } from "./pace";

/** How far and how often it moves. Under reduced motion, it shows a few frames for long enough to read each caption. */
const pace = (): { frames: number; ms: number } =>
  prefersStillness() ? { frames: 5, ms: 2500 } : { frames: 1, ms: 250 };

export class Player implements Playable {
  /** Hidden from screen readers, which get the same text as the slider's value. */
  readonly caption = element("p", { className: "caption", ariaHidden: "true" });
  readonly inputs: HTMLElement[];
  readonly #play = button("Play", () => (this.#timer === undefined ? this.#start() : this.#pause()));
  readonly #scrubber = element("input", { type: "range", className: "scrubber", ariaLabel: "Time" });
  readonly #last: number;
  #timer: number | undefined;
  #hasMoved = false;

  constructor(private readonly captions: string[], position: number, private readonly show: (position: number) => void) {
    this.#last = captions.length - 1;
    this.inputs = [this.#play, this.#scrubber];
    this.#scrubber.max = `${this.#last}`;
    this.#scrubber.addEventListener("input", () => {
      this.#pause();
      this.#move(this.#scrubber.valueAsNumber);
    });
    // A page sees these keys as coming from the whole diagram, not from a slider, and might turn to another slide.
    this.#scrubber.addEventListener("keydown", (event) => {
      if (/^(Arrow|Home|End)/.test(event.key)) event.stopPropagation();
    });
    this.#describe(position);
  }

  playQuickly(): void {
    this.#pause();
    this.#play.textContent = "Pause";
    this.#advanceTo(0, WIN_MS / this.#last);
  }

  #describe(position: number): void {
    this.#scrubber.valueAsNumber = position;
    this.caption.textContent = this.#scrubber.ariaValueText = this.captions[position] ?? "";
  }

  #move(position: number): void {
    this.#hasMoved = true;
    this.#describe(position);
    this.show(position);
  }

  #start(): void {
    const position = this.#scrubber.valueAsNumber;
    this.#play.textContent = "Pause";
    this.#advanceTo(position === this.#last || !this.#hasMoved ? 0 : position);
  }

  #advanceTo(position: number, ms = pace().ms): void {
    this.#move(position);
    if (position === this.#last || !this.caption.isConnected) return this.#pause();
    this.#timer = window.setTimeout(() => this.#advanceTo(Math.min(this.#last, position + pace().frames), ms), ms);
  }

  #pause(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#play.textContent = "Play";
  }
}
