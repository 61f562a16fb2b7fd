// Labels were placed for a wide chart. In a narrow one, they move apart, and those with no room left are hidden.
import type { Layout } from "./figure";

export interface Box {
  left: number;
  top: number;
  width: number;
  height: number;
}

export interface Shift {
  x: number;
  y: number;
}

// A label that moves any further no longer looks like it belongs to its mark.
const verticalShifts = [0, -7, 7, -13, 13, -20, 20, -26, 26];
const gapPx = 2;

function overlaps(a: Box, b: Box): boolean {
  // A text's box includes some empty space above and below the letters.
  return a.left < b.left + b.width && b.left < a.left + a.width
    && a.top < b.top + b.height - gapPx && b.top < a.top + a.height - gapPx;
}

/** Finds a shift for each label that keeps it in bounds and off the ones before it, or null if there is none. */
export function placeLabels(labels: Box[], bounds: Box, obstacles: Box[] = []): (Shift | null)[] {
  const taken = [...obstacles];
  return labels.map((label) => {
    const left = Math.max(bounds.left, Math.min(label.left, bounds.left + bounds.width - label.width));
    const place = verticalShifts
      .map((y) => ({ left, top: label.top + y, width: label.width, height: label.height }))
      .find((box) => box.top >= bounds.top && !taken.some((other) => overlaps(box, other)));
    if (!place) return null;
    taken.push(place);
    return { x: place.left - label.left, y: place.top - label.top };
  });
}

/** Spreads out the labels of a drawn plot. The figure lists the most important ones first. */
export function spreadLabels(plot: HTMLElement): void {
  const texts = [".annotation-text-g", ".textpoint"]
    .flatMap((selector) => [...plot.querySelectorAll<SVGElement>(selector)])
    .filter((label) => label.textContent.trim());
  const annotationOf = (text: SVGElement) =>
    (plot as { layout?: Layout }).layout?.annotations?.[Number(text.closest<SVGElement>(".annotation")?.dataset.index)];
  // A sentence's number has to stay on its badge.
  const numbers = texts.filter((text) => annotationOf(text)?.name === "number");
  for (const text of texts) text.classList.toggle("on-fill", numbers.includes(text) || !!annotationOf(text)?.bgcolor);
  const labels = texts.filter((text) => !numbers.includes(text));
  for (const { style } of labels) Object.assign(style, { translate: "", visibility: "" });
  const boxOf = (label: Element) => (label.querySelector("text") ?? label).getBoundingClientRect();
  const { left, top, width, height } = plot.getBoundingClientRect();
  const bounds = { left: left + gapPx, top, width: width - 2 * gapPx, height };
  // A grid's words belong in their cells, even under a badge.
  const obstacles = [...plot.querySelectorAll(".ytick"), ...plot.querySelector(".hm") ? [] : numbers];
  const shifts = placeLabels(labels.map(boxOf), bounds, obstacles.map(boxOf));
  labels.forEach(({ style }, at) => {
    const shift = shifts[at];
    if (shift) style.translate = `${shift.x}px ${shift.y}px`;
    else style.visibility = "hidden";
  });
}
