// Shrinks a panel's pictures until they can be seen together with their controls.
import { button } from "../../dom";

const MAX_HEIGHT = 600;
/** Between the inputs and the result, with a pixel for rounding. */
const GAP = 7;
/** Any smaller, and labels can't be read. */
const MIN_PERCENT = 80;
/** A picture that is only this much too tall keeps its size, because enlarging it again would gain nothing. */
const SLACK = 1.12;
/** In a narrower panel, pictures have their own layout and their own button to enlarge them. */
const MIN_WIDTH = 640;

export class Fit {
  readonly button = button("Enlarge", () => this.#toggle(), { hidden: true });
  /** A move keeps the scale of the code's first result, so that the axes hold still and a win is no smaller. */
  #percent = 100;
  #hasMoved = false;
  /** The panel's width, and whether its outcome map is open. */
  #layout = "";
  /** Without the verdict and the chips that later results add, which are no reason to shrink the picture. */
  #inputsHeight = 0;
  #isFirstResult = true;
  #isEnlarged = false;
  /** Opening a description or stepping through a diagram adds text, which is no reason to shrink the picture. */
  #isInUse = false;

  constructor(
    private readonly panel: HTMLElement,
    private readonly inputs: HTMLElement,
    private readonly result: HTMLElement,
  ) {
    const sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#apply()));
    for (const part of [inputs, result]) sizes.observe(part);
    result.addEventListener("click", () => { this.#isInUse = true; });
  }

  /** Call it after the result has been replaced. */
  update(isNewCode: boolean): void {
    this.#isInUse = false;
    this.#isFirstResult = false;
    this.#hasMoved = !isNewCode;
    if (isNewCode) this.#restart();
    this.#apply();
  }

  #toggle(): void {
    this.#isEnlarged = !this.#isEnlarged;
    this.button.textContent = this.#isEnlarged ? "Fit" : "Enlarge";
    this.update(true);
  }

  #restart(): void {
    this.#percent = 100;
    this.result.parentElement!.style.minHeight = "";
  }

  #apply(): void {
    const [width, area] = [this.panel.offsetWidth, this.result.parentElement!.style];
    const layout = `${width} ${this.inputs.querySelector(".map") !== null}`;
    const isStillLoading = this.#isFirstResult && this.inputs.offsetHeight !== this.#inputsHeight;
    const isNewLayout = layout !== this.#layout || isStillLoading;
    if (isNewLayout) this.#restart();
    else if (this.#isInUse) return;
    const inputsHeight = (): number => isNewLayout ? this.inputs.offsetHeight : this.#inputsHeight;
    // The presenter view sizes pictures itself.
    const hasRoom = width >= MIN_WIDTH && getComputedStyle(this.panel).getPropertyValue("--own-fit") === "";
    const shrinks = hasRoom && !this.#isEnlarged && this.panel.querySelector("diagram-view, .chart") !== null;
    const room = (): number => shrinks ? MAX_HEIGHT - inputsHeight() - GAP : Infinity;
    this.result.classList.toggle("flowing", shrinks && this.panel.childElementCount > 1);
    for (;; this.#percent -= 2) {
      this.#scale();
      this.button.hidden = !hasRoom || (this.#percent === 100 && !this.#isEnlarged);
      const allowed = this.#percent === 100 ? room() * SLACK : room();
      const isSettled = this.#hasMoved && !isNewLayout;
      if (isSettled || this.#percent <= MIN_PERCENT || this.result.offsetHeight <= allowed) break;
    }
    this.#layout = layout;
    this.#inputsHeight = inputsHeight();
    // The area only grows, so that the text below doesn't jump while the reader drags.
    const tallest = Math.max(parseFloat(area.minHeight) || 0, this.result.offsetHeight);
    area.minHeight = `${shrinks ? Math.min(MAX_HEIGHT, tallest) : tallest}px`;
  }

  #scale(): void {
    const scale = this.#percent / 100;
    this.result.style.setProperty("--shrink", `${scale}`);
    // Plotly finds the point under the pointer through a transform, but not through a zoom.
    for (const plot of this.panel.querySelectorAll<HTMLElement>(".frame > .plot")) {
      const margin = (scale - 1) * plot.offsetHeight / 2;
      plot.style.transform = scale < 1 ? `scale(${scale})` : "";
      plot.style.marginBlock = scale < 1 ? `${margin}px` : "";
    }
  }
}
