// The buttons that play a map, and the sentence of its current beat.
import { button, element } from "../../dom";
import { type Playable, prefersStillness, STEP_MS, WIN_MS } from "./pace";

/** How long a message travels after Step or Back. */
const TRAVEL_MS = 450;

export class Projector implements Playable {
  readonly caption = element("p", { className: "beat", role: "status" });
  readonly buttons: HTMLElement[];
  readonly #play = button("Play", () => (this.#isPlaying ? this.#pause() : this.#start(STEP_MS)));
  readonly #last: number;
  /** A beat, or a fraction between two. */
  #position: number;
  /** The beat that it's at or moving to. */
  #target: number;
  #isPlaying = false;
  #frame = 0;

  /** @param show Gets undefined for the last beat, which the still image shows. */
  constructor(private readonly beats: string[], private readonly show: (position: number | undefined) => void) {
    this.#last = this.#position = this.#target = beats.length - 1;
    this.buttons = [button("Back", () => this.#step(-1)), this.#play, button("Step", () => this.#step(1))];
  }

  playQuickly(): void {
    // A screen reader is reading the verdict.
    this.caption.ariaLive = "off";
    this.#start(Math.min(STEP_MS, WIN_MS / this.#last));
  }

  /** Handles a key that was pressed on one of the buttons, and says whether it was one of its own. */
  press(key: string): boolean {
    if (key === "ArrowLeft" || key === "ArrowRight") this.#step(key === "ArrowLeft" ? -1 : 1);
    else if (key === "Home" || key === "End") this.#jumpTo(key === "Home" ? 0 : this.#last);
    else return false;
    return true;
  }

  #step(by: number): void {
    const from = this.#isPlaying ? Math.floor(this.#position) : this.#target;
    if (from + by > this.#last) this.#jumpTo(0);
    else this.#moveTo(Math.max(0, from + by));
  }

  #start(beatMs: number): void {
    if (this.#position === this.#last) this.#position = 0;
    this.#setPlaying(true);
    this.#animate(this.#last, (this.#last - this.#position) * beatMs);
  }

  #pause(): void {
    this.#moveTo(Math.ceil(this.#position));
  }

  #jumpTo(beat: number): void {
    this.#position = beat;
    this.#moveTo(beat);
  }

  #moveTo(beat: number): void {
    this.#setPlaying(false);
    this.#animate(beat, prefersStillness() || beat === this.#position ? 0 : TRAVEL_MS);
  }

  #setPlaying(isPlaying: boolean): void {
    this.#isPlaying = isPlaying;
    this.#play.textContent = isPlaying ? "Pause" : "Play";
    if (!isPlaying) this.caption.ariaLive = null;
  }

  #animate(target: number, ms: number): void {
    cancelAnimationFrame(this.#frame);
    this.#target = target;
    const from = this.#position;
    const startedAt = performance.now();
    const draw = (): void => {
      const share = ms > 0 && this.caption.isConnected ? (performance.now() - startedAt) / ms : 1;
      this.#position = share < 1 ? from + (target - from) * share : target;
      this.#render();
      if (share < 1) this.#frame = requestAnimationFrame(draw);
      else this.#setPlaying(false);
    };
    draw();
  }

  #render(): void {
    const reached = Math.floor(this.#position);
    const text = this.beats[this.#isPlaying ? reached : this.#target] ?? "";
    if (this.caption.textContent !== text) this.caption.textContent = text;
    const position = prefersStillness() ? reached : this.#position;
    this.show(position === this.#last ? undefined : position);
  }
}
