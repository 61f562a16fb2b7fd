// Lets the reader step through a space-time diagram, one event at a time.
import type { SpaceTimeData } from "../../contract";
import { button, element, required } from "../../dom";
import { Overlay, type Plot } from "./overlay";
import { causalPast, type Figure, spaceTimeDataOf, type Timeline, timelineOf } from "./steps";

const intervalsMs = { slow: 3200, normal: 1600, fast: 700 };

/** The `.story` element, through which the presenter view drives its stepper. */
export interface StepperControls extends HTMLElement {
  stepper: Stepper;
}

class Stepper {
  readonly controls: StepperControls = Object.assign(
    element("div", { className: "story", role: "group", ariaLabel: "Step through the diagram" }), { stepper: this });

  readonly #caption = element("p", { ariaLive: "polite" });
  readonly #speed = element("select", { ariaLabel: "Speed" });
  readonly #playButton = button("Play", () => (this.#timer === undefined ? this.#play() : this.#pause()));
  readonly #overlay: Overlay;
  #timeline: Timeline | undefined;
  /** The current step counting from 1, or 0 for the whole diagram. */
  #position = 0;
  #timer: number | undefined;

  constructor(plot: Plot, private readonly figure: Figure, private readonly data: SpaceTimeData) {
    this.#overlay = new Overlay(plot);
    for (const name of Object.keys(intervalsMs)) this.#speed.add(new Option(name, name, false, name === "normal"));
    this.#speed.addEventListener("change", () => {
      if (this.#timer !== undefined) this.#play();
    });
    const back = button("Back", () => this.#step(-1));
    const forward = button("Forward", () => this.#step(1));
    this.controls.append(back, this.#playButton, forward, this.#speed, this.#caption);
    this.controls.addEventListener("keydown", (event) => {
      if (event.target === this.#speed || !["ArrowLeft", "ArrowRight"].includes(event.key)) return;
      event.preventDefault();
      this.#step(event.key === "ArrowLeft" ? -1 : 1);
    });
  }

  draw(): void {
    const step = this.#timeline?.steps[this.#position - 1];
    if (step) this.#overlay.show(step, causalPast(this.#timeline!.deliveries, step));
    else this.#overlay.hide();
  }

  #step(by: 1 | -1): void {
    this.#pause();
    this.#move(by);
  }

  #move(by: 1 | -1): void {
    this.show((this.#position + by + this.count) % this.count);
  }

  /** How many positions there are, including the whole diagram. */
  get count(): number {
    // A page has many diagrams, and most are never stepped through.
    return (this.#timeline ??= timelineOf(this.figure, this.data)).steps.length + 1;
  }

  show(position: number): void {
    this.#position = position;
    const step = this.#timeline?.steps[position - 1];
    if (step) {
      const legend = element("span", {}, `Highlighted: the messages that could have influenced ${step.node}.`);
      this.#caption.replaceChildren(element("strong", {}, step.time), ` ${step.actions.join("; ")}. `, legend);
    } else {
      this.#caption.replaceChildren("Showing all events.");
    }
    this.draw();
  }

  #play(): void {
    const advance = (): void => {
      this.#move(1);
      if (this.#position === 0 || !this.controls.isConnected) this.#pause();
    };
    clearInterval(this.#timer);
    this.#timer = window.setInterval(advance, intervalsMs[this.#speed.value as keyof typeof intervalsMs]);
    this.#playButton.textContent = "Pause";
    advance();
  }

  #pause(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#playButton.textContent = "Play";
  }
}

declare global {
  interface Window {
    /** Adds a stepper to a space-time diagram. Call the result each time the plot has been created. */
    tellStory(chart: Element, figure: Figure): (() => void) | undefined;
  }
}

window.tellStory = (chart, figure) => {
  const data = spaceTimeDataOf(figure);
  if (!data?.groups.some((group) => group.kind === "message")) return undefined;
  const plot = required<Plot>(chart, ".plot");
  const stepper = new Stepper(plot, figure, data);
  required(chart, ".frame").after(stepper.controls);
  return () => {
    plot.on("plotly_afterplot", () => stepper.draw());
    stepper.draw();
  };
};
