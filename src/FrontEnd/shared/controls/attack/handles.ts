// Marks the arrows and bars of a diagram that take clicks, and reports the clicks.
import { shape } from "../../diagram/frame";
import type { DiagramView } from "../../diagram/main";
import { distance, type Point, type Spot, spotsNear } from "./board";

/** How far from an arrow a click or tap may be, in pixels of the screen. */
const REACH = 16;
/** The places along an arrow that its handle tries, until one is clear of the other spots. */
const SHARES = [0.3, 0.5, 0.7, 0.15];
const CLEARANCE = 12;
const RADIUS = 5;
/** From the middle of a node's bar to its handle. */
const BELOW_TEXT = 13;

export class Handles {
  readonly #marks: [Spot, SVGElement][] = [];

  /** @param isInviting Whether the handles pulse, to draw the first click. */
  constructor(
    readonly view: DiagramView,
    private readonly spots: Spot[],
    isInviting: boolean,
    private readonly onClick: (spots: Spot[], event: MouseEvent) => void,
    private readonly isBusy: () => boolean,
  ) {
    for (const layer of view.addLayers()) {
      layer.classList.add("spots");
      layer.classList.toggle("inviting", isInviting);
      layer.append(...spots.map((spot) => this.#mark(spot)));
      this.#listen(layer);
    }
  }

  light(spots: Spot[]): void {
    for (const [spot, mark] of this.#marks) mark.classList.toggle("lit", spots.includes(spot));
  }

  #mark(spot: Spot): SVGElement {
    const [x1, y1, x2, y2] = spot.line;
    const mark = shape("g", { class: `on-${spot.kind}` });
    mark.append(shape("path", { d: `M${x1} ${y1}L${x2} ${y2}` }));
    if (spot.kind === "arrow") {
      const { x, y } = this.#placeHandle(spot);
      mark.append(shape("circle", { cx: x, cy: y, r: RADIUS }));
    } else if (spot.kind === "bar") {
      const x = (x1 + x2) / 2 - RADIUS;
      const y = y1 + BELOW_TEXT - RADIUS;
      mark.append(shape("rect", { x, y, width: 2 * RADIUS, height: 2 * RADIUS }));
    }
    this.#marks.push([spot, mark]);
    return mark;
  }

  #placeHandle(spot: Spot): Point {
    const [x1, y1, x2, y2] = spot.line;
    const places = SHARES.map((share) => ({ x: x1 + share * (x2 - x1), y: y1 + share * (y2 - y1) }));
    const others = this.spots.filter((other) => other !== spot);
    return places.find((place) => others.every((other) => distance(place, other) > CLEARANCE)) ?? places[0]!;
  }

  #listen(layer: SVGSVGElement): void {
    layer.addEventListener("pointermove", (event) => {
      const spots = this.#find(layer, event);
      layer.classList.toggle("pointing", spots.length > 0);
      if (!this.isBusy()) this.light(spots);
    });
    layer.addEventListener("pointerleave", () => {
      if (!this.isBusy()) this.light([]);
    });
    layer.addEventListener("click", (event) => {
      const spots = this.#find(layer, event);
      if (spots.length === 0) return;
      // The diagram would enlarge itself.
      event.stopPropagation();
      this.onClick(spots, event);
    });
  }

  // The box accounts for every zoom and transform around the layer, which getScreenCTM doesn't in all browsers.
  #find(layer: SVGSVGElement, { clientX, clientY }: MouseEvent): Spot[] {
    const { left, top, width } = layer.getBoundingClientRect();
    const area = layer.viewBox.baseVal;
    const scale = area.width / width;
    const point = { x: area.x + (clientX - left) * scale, y: area.y + (clientY - top) * scale };
    return spotsNear(point, this.spots, REACH * Math.max(1, scale));
  }
}
