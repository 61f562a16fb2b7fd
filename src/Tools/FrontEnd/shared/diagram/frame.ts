// Shows one area of a diagram, and marks the current step or plays a playback on it.
import { type Content, element } from "../../dom";
import type { Box, Drawing, Layer, Step } from "./markers";

export function shape(name: string, attributes: Record<string, string | number>): SVGElement {
  const created = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) created.setAttribute(key, `${value}`);
  return created;
}

const outline = ({ x, y, width, height }: Box): string => `M${x} ${y}h${width}v${height}h${-width}z`;

export class Frame {
  readonly root: HTMLElement;
  readonly #marks: SVGElement;
  readonly #area: HTMLElement;

  constructor(private readonly box: Box, ...images: Content[]) {
    this.#marks = shape("svg", { viewBox: `${box.x} ${box.y} ${box.width} ${box.height}`, "aria-hidden": "true" });
    this.#area = element("div", { className: "area" }, ...images, this.#marks);
    this.#area.style.setProperty("--natural", `${box.width}px`);
    this.#area.style.aspectRatio = `${box.width} / ${box.height}`;
    this.root = element("div", { className: "frame" }, this.#area);
  }

  static cropping(box: Box, drawing: Drawing, src: string): Frame {
    const image = element("img", { src, alt: "", loading: "lazy" });
    const share = (length: number, whole: number): string => `${100 * length / whole}%`;
    Object.assign(image.style, {
      width: share(drawing.width, box.width), left: share(-box.x, box.width), top: share(-box.y, box.height),
    });
    return new Frame(box, image);
  }

  /** Adds an empty layer with the diagram's coordinates. */
  addLayer(): SVGSVGElement {
    return this.#area.appendChild(this.#marks.cloneNode() as SVGSVGElement);
  }

  /** Whether its labels are noticeably smaller than they were drawn. */
  get isShrunk(): boolean {
    return this.root.clientWidth > 0 && this.root.clientWidth < 0.85 * this.box.width;
  }

  /** Scrolls an enlarged frame to a point, given as a share of its width. */
  center(share: number): void {
    this.root.scrollLeft = share * this.#area.offsetWidth - this.root.clientWidth / 2;
  }

  /** Draws one frame of a playback over the image. */
  paint(layers: Layer[], position: number): void {
    this.#marks.replaceChildren(...layers.map(({ colors, thickness, frames }) => {
      const path = shape("path", { d: frames[position] ?? frames[0] ?? "", fill: "none", "stroke-width": thickness });
      path.style[thickness > 0 ? "stroke" : "fill"] = `light-dark(${colors.join()})`;
      return path;
    }));
  }

  show(step: Step | undefined): void {
    this.#marks.replaceChildren();
    if (!step) return;
    const { mark, arrow: [x1, y1, x2, y2], later } = step;
    const ring = { x: mark.x - 3, y: mark.y - 3, width: mark.width + 6, height: mark.height + 6 };

    // The step's own label may reach into the dimmed area, so it's cut out of that.
    const mask = shape("clipPath", { id: `around-${this.box.x}-${this.box.y}` });
    mask.append(shape("path", { d: outline(this.box) + outline(ring), "clip-rule": "evenodd" }));
    this.#marks.append(mask,
        shape("path", { class: "later", d: later.map(outline).join(""), "clip-path": `url(#${mask.id})` }));
    if (x1 !== undefined) this.#marks.append(shape("path", { class: "arrow", d: `M${x1} ${y1}L${x2} ${y2}` }));
    this.#marks.append(shape("rect", { class: "ring", rx: 9, ...(mark.width > 250 && mark.height > 50 ? mark : ring) }));
    this.center((mark.x + mark.width / 2 - this.box.x) / this.box.width);
  }
}
