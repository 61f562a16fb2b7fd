// Marks the arrows and bars of a diagram that take clicks, and reports the clicks.
import { shape } from "../../diagram/frame";
import type { DiagramView } from "../../diagram/main";
import type { Drawing } from "../../diagram/markers";
import { placeOnMap, radiusOf, type Spot, spotsNear } from "./board";

/** A square's half side as a share of a circle's radius, so that the squares don't outweigh the circles. */
const SQUARE = 0.8;

/** Gives how many of the diagram's pixels make one of the screen, and at least 1. */
function scaleOf(layer: SVGSVGElement): number {
  return Math.max(1, layer.viewBox.baseVal.width / (layer.getBoundingClientRect().width || Infinity));
}

function drawHandle(mark: SVGElement, { kind, handle }: Spot, scale: number): void {
  if (!handle) return;
  const { x, y } = handle;
  const radius = radiusOf(handle, scale);
  const half = radius * SQUARE;
  const size = kind === "bar"
    ? { x: x - half, y: y - half, width: 2 * half, height: 2 * half }
    : { cx: x, cy: y, r: radius };
  for (const [name, value] of Object.entries(size)) mark.lastElementChild!.setAttribute(name, `${value}`);
}

export class Handles {
  /** The view of the diagram that they are on. */
  readonly drawing: Drawing;
  readonly #marks: [Spot, SVGElement][] = [];

  /** @param isInviting Whether the handles pulse, to draw the first click. */
  constructor(
    private readonly view: DiagramView,
    offered: Spot[],
    isInviting: boolean,
    private readonly onClick: (spots: Spot[], event: MouseEvent) => void,
    private readonly isBusy: () => boolean,
  ) {
    this.drawing = view.drawing!;
    for (const layer of view.addLayers()) {
      const map = layer.closest(".narrow") ? "onNarrowMap" : "onMap";
      const spots = this.drawing.film ? placeOnMap(offered, map) : offered;
      layer.classList.add("spots");
      layer.classList.toggle("inviting", isInviting);
      const marks = spots.map((spot) => this.#mark(spot));
      layer.append(...marks);
      // A phone shrinks the picture, but its handles keep their size on the screen.
      const resize = (): void => marks.forEach((mark, index) => drawHandle(mark, spots[index]!, scaleOf(layer)));
      resize();
      new ResizeObserver(resize).observe(layer.parentElement!);
      this.#listen(layer, spots);
    }
  }

  light(spots: Spot[]): void {
    // A map's spots are copies, which share their offers with the originals.
    const lit = spots.map(({ offers }) => offers);
    for (const [spot, mark] of this.#marks) mark.classList.toggle("lit", lit.includes(spot.offers));
  }

  #mark(spot: Spot): SVGElement {
    const [x1, y1, x2, y2] = spot.line;
    const mark = shape("g", { class: `on-${spot.kind}` });
    mark.append(shape("path", { d: `M${x1} ${y1}L${x2} ${y2}` }));
    if (spot.box && spot.kind === "bar") {
      const [x, y, width, height] = spot.box;
      mark.append(shape("rect", { class: "box", x, y, width, height, rx: 5 }));
    }
    if (spot.handle) mark.append(shape(spot.kind === "bar" ? "rect" : "circle", {}));
    this.#marks.push([spot, mark]);
    return mark;
  }

  #listen(layer: SVGSVGElement, placed: Spot[]): void {
    layer.addEventListener("pointermove", (event) => {
      const spots = this.view.isRewound ? [] : this.#find(layer, placed, event);
      layer.classList.toggle("pointing", spots.length > 0);
      if (!this.isBusy()) this.light(spots);
    });
    layer.addEventListener("pointerleave", () => {
      if (!this.isBusy()) this.light([]);
    });
    layer.addEventListener("click", (event) => {
      const spots = this.#find(layer, placed, event);
      if (spots.length === 0 && !this.view.isRewound) return;
      // The diagram would enlarge itself.
      event.stopPropagation();
      // The spots belong to the still picture, whose arrows may not be drawn yet.
      if (this.view.isRewound) this.view.skipToEnd();
      else this.onClick(spots, event);
    });
  }

  // The box accounts for every zoom and transform around the layer, which getScreenCTM doesn't in all browsers.
  #find(layer: SVGSVGElement, placed: Spot[], { clientX, clientY }: MouseEvent): Spot[] {
    const { left, top, width } = layer.getBoundingClientRect();
    const area = layer.viewBox.baseVal;
    const scale = area.width / width;
    const point = { x: area.x + (clientX - left) * scale, y: area.y + (clientY - top) * scale };
    return spotsNear(point, placed, scaleOf(layer));
  }
}
