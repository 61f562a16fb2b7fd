// Shows any moment of a map's run, by hiding and moving the shapes that C# has drawn. See Canvas.Cue.
import { shape } from "./frame";
import type { Film } from "./markers";

// A notebook's image may come from anyone, and is harmless only as an image. So only plain shapes are copied from it.
const SHAPES = new Set(["g", "rect", "path", "text"]);
const ATTRIBUTES = [
  "x", "y", "width", "height", "rx", "d", "stroke-width", "stroke-dasharray", "font-size", "font-weight", "textLength",
  "lengthAdjust",
];
const COLOR = /^#[0-9a-f]{6}$/;
const DARK_RULE = /='(#[0-9a-f]{6})'\] \{ (fill|stroke): (#[0-9a-f]{6})/g;

/** A group of shapes that shows from one beat until just before another. */
interface Cue {
  group: SVGElement;
  from: number;
  until: number;
  motion: Motion | undefined;
}

interface Motion {
  until: number;
  /** Gives the transform once some share of the way is done. */
  at(share: number): string;
}

function motionOf(source: Element): Motion | undefined {
  const growth = source.getAttribute("data-grow");
  const [x = 0, y = 0, until] = (growth ?? source.getAttribute("data-slide"))?.split(" ").map(Number) ?? [];
  if (until === undefined) return undefined;
  const grow = (share: number): string => `matrix(${share} 0 0 ${share} ${x * (1 - share)} ${y * (1 - share)})`;
  const slide = (share: number): string => `translate(${x * (1 - share)} ${y * (1 - share)})`;
  return { until, at: growth ? grow : slide };
}

/** A position after the last beat, at which everything has come to rest. */
export const AT_REST = Number.MAX_VALUE;

export class Screen {
  readonly #cues: Cue[] = [];
  readonly #darkColors = new Map<string, string>();
  readonly #root: SVGElement;

  constructor({ shapes, darkRules }: Pick<Film, "shapes" | "darkRules">, layer: SVGElement) {
    for (const [, light, property, dark] of darkRules.matchAll(DARK_RULE)) {
      this.#darkColors.set(`${property}${light}`, dark!);
    }
    this.#root = this.#copy(shapes);
    this.#root.classList.add("film");
    layer.append(this.#root);
  }

  /** @param position A beat, or a fraction between two. Without one, the still image shows through. */
  show(position: number | undefined): void {
    this.#root.style.display = position === undefined ? "none" : "";
    if (position === undefined) return;
    for (const { group, from, until, motion } of this.#cues) {
      const hasBegun = motion ? position > from : position >= from;
      group.style.display = hasBegun && position < until ? "" : "none";
      if (!hasBegun || !motion) continue;
      const share = Math.min(1, (position - from) / (motion.until - from));
      group.setAttribute("transform", motion.at(share));
    }
  }

  #copy(source: Element): SVGElement {
    const copy = shape(source.localName, {});
    for (const name of ATTRIBUTES) if (source.hasAttribute(name)) copy.setAttribute(name, source.getAttribute(name)!);
    for (const property of ["fill", "stroke"]) copy.style.setProperty(property, this.#colorOf(source, property));
    if (source.localName === "text") copy.textContent = source.textContent;
    for (const child of source.children) if (SHAPES.has(child.localName)) copy.append(this.#copy(child));
    if (source.hasAttribute("data-from")) {
      const from = Number(source.getAttribute("data-from"));
      const until = Number(source.getAttribute("data-until") ?? Infinity);
      this.#cues.push({ group: copy, from, until, motion: motionOf(source) });
    }
    return copy;
  }

  #colorOf(source: Element, property: string): string {
    const light = source.getAttribute(property) ?? "";
    return COLOR.test(light) ? `light-dark(${light}, ${this.#darkColors.get(`${property}${light}`) ?? light})` : "none";
  }
}
