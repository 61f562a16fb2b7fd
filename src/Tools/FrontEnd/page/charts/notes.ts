// A phone has no room for a measured chart's sentences, or for labels to the left of its rows.
import type { Annotation, Layout, Shape } from "./figure";
import { wrap } from "./text";

const badgeRadius = 9;
const lineHeight = 15;
const designWidth = 760;

export interface Sentence {
  text: string;
  color?: string;
}

const oneLine = (text = ""): string => text.replaceAll("</b><br><b>", " ").replaceAll("<br>", " ");

const countLines = (text = ""): number => text.split("<br>").length;

/** Puts a badge right above or below its point, on the side where its sentence was. */
const badgeShift = (shift = 0): number => (shift < 0 ? -1 : 1) * (badgeRadius + 2);

/** A badge leans toward its former place, which keeps it inside the plot when its point is at an edge. */
const badgeLean = (shift: number): number => Math.max(-badgeRadius - 1, Math.min(badgeRadius + 1, shift));

function move(annotation: Annotation, scale: number, headingLength: number): void {
  const { name, text = "", xshift = 0, yshift } = annotation;
  if (name === "row" || name === "detail") {
    const side = name === "row" ? { x: 0, xanchor: "left" } : { x: 1, xanchor: "right" };
    Object.assign(annotation, side, { text: oneLine(text), xshift: 0, yshift: 4, yanchor: "bottom" });
  } else if (name === "number") {
    Object.assign(annotation, { xshift: badgeLean(xshift), yshift: badgeShift(yshift) });
  } else if (name === "label") {
    // The label will be wrapped again, and then grow upward, away from its point.
    const bottom = (yshift ?? 0) - countLines(text) * lineHeight;
    const anchor = bottom < 0 ? {} : { yshift: bottom, yanchor: "bottom" };
    Object.assign(annotation, { text: oneLine(text), xshift: xshift * scale }, anchor);
  } else if (name === "heading") {
    annotation.text = wrap(text, headingLength);
  }
}

function moveShape(shape: Shape, scale: number): void {
  const point = /(-?\d+),(-?\d+)/g;
  if (shape.name === "label leader") shape.path = shape.path!.replace(point, (_, x, y) => `${x * scale},${y}`);
  if (shape.name !== "badge") return;
  // The path starts at the circle's left end.
  const [left = 0, middle = 0] = shape.path!.match(/-?\d+/g)!.map(Number);
  const [right, up] = [badgeLean(left + badgeRadius) - left - badgeRadius, badgeShift(middle) - middle];
  shape.path = shape.path!.replace(point, (_, x, y) => `${Number(x) + right},${Number(y) + up}`);
}

/**
 * Moves row labels above their rows, and leaves only the badges of the sentences.
 * Returns the sentences, and how many pixels the column headings now rise above the plot.
 */
export function fitNotes(layout: Layout, width: number, lineLength: number): { sentences: Sentence[]; rise: number } {
  const { annotations = [], shapes = [] } = layout;
  const headings = annotations.filter(({ name }) => name === "heading");
  const tallest = () => Math.max(0, ...headings.map(({ text }) => countLines(text)));
  const linesBefore = tallest();
  for (const annotation of annotations) move(annotation, width / designWidth, lineLength / headings.length);
  const rise = (tallest() - linesBefore) * lineHeight;
  const bands = annotations.filter(({ name }) => name === "band");
  for (const band of bands.length > 3 ? bands : []) band.text = wrap(oneLine(band.text), 8);
  for (const heading of headings) heading.yshift = rise;
  for (const shape of shapes) moveShape(shape, width / designWidth);
  layout.shapes &&= shapes.filter(({ name }) => name !== "leader");
  layout.annotations &&= annotations.filter(({ name }) => name !== "sentence");
  const sentences = annotations.filter(({ name }) => name === "sentence")
    .map(({ text, font }) => ({ text: oneLine(text), color: font?.color }));
  // Panels are drawn row by row, but their sentences are numbered run by run.
  const numbers = annotations.filter(({ name }) => name === "number").map(({ text }) => Number(/\d+/.exec(text!)));
  return { sentences: numbers.map((_, at) => sentences[numbers.indexOf(at + 1)]!), rise };
}
