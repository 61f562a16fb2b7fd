// Draws over a plot: it highlights a step's causal past and covers its future.
import { element, required } from "../../dom";
import type { Delivery, Point } from "./steps";

/** plotly.js has no public API for converting data coordinates to pixels. */
interface Axis {
  _offset: number;
  _length: number;
  d2p(value: number): number;
}

export interface Plot extends HTMLElement {
  _fullLayout: { xaxis: Axis; yaxis: Axis };
  on(event: "plotly_afterplot", listener: () => void): void;
}

const SVG = "http://www.w3.org/2000/svg";

/** Keeps the current step's markers uncovered. */
const MARKER_PIXELS = 7;

export class Overlay {
  readonly #path = document.createElementNS(SVG, "path");
  readonly #future = element("div", { className: "future" });
  readonly #layer = element("div", { className: "told", ariaHidden: "true" });

  constructor(private readonly plot: Plot) {
    const svg = document.createElementNS(SVG, "svg");
    svg.append(this.#path);
    this.#layer.append(svg, this.#future);
  }

  show(step: Point, past: Delivery[]): void {
    const { xaxis, yaxis } = this.plot._fullLayout;
    const pixels = ({ x, y }: Point): string => `${xaxis._offset + xaxis.d2p(x)} ${yaxis._offset + yaxis.d2p(y)}`;
    this.#path.setAttribute("d", past.map(({ sent, received }) => `M${pixels(sent)}L${pixels(received)}`).join(""));
    const covered = Math.min(Math.max(xaxis.d2p(step.x) + MARKER_PIXELS, 0), xaxis._length);
    Object.assign(this.#future.style, {
      left: `${xaxis._offset + covered}px`,
      width: `${xaxis._length - covered}px`,
      top: `${yaxis._offset}px`,
      height: `${yaxis._length}px`,
    });
    required(this.plot, ".svg-container").append(this.#layer);
  }

  hide(): void {
    this.#layer.remove();
  }
}
