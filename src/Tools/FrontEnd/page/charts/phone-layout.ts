// Charts are designed for 760 px. This rearranges a figure for a phone without making its text too small to read.
import type { Annotation, Axis, Figure, Layout, Trace } from "./figure";
import { fitNotes, type Sentence } from "./notes";
import { lengthOf, wrap } from "./text";

const fontSize = 11;
const smallFontSize = 10;
const characterPx = 6.3;
const legendRowPx = 19;
const legendSymbolPx = 45;
const rowLabelLength = 15;
const boxLabelLength = 9;
const maxLabeledColumns = 14;

/** The room that the axis labels leave for the plot, roughly. */
const plotShare = 0.72;

function charactersIn(px: number): number {
  return Math.floor(px / characterPx);
}

function axesOf(layout: Layout, letter: "x" | "y"): Axis[] {
  return Object.keys(layout).filter((key) => key.startsWith(`${letter}axis`)).map((key) => layout[key] as Axis);
}

function namesOf(values: unknown): string[] {
  return Array.isArray(values) ? values.filter((value) => typeof value === "string") : [];
}

function columnsOf(trace: Trace): number {
  return trace.type === "heatmap" && Array.isArray(trace.x) ? trace.x.length : 0;
}

function aliasesOf(names: string[], maxLength: number): Record<string, string> {
  return Object.fromEntries(names.map((name) => [name, wrap(name, maxLength)]));
}

function fitTitle(axis: Axis, maxLength: number): void {
  if (axis.title?.text) axis.title = { ...axis.title, text: wrap(axis.title.text, maxLength), standoff: 6 };
}

function fitXAxis(axis: Axis, data: Trace[], width: number): void {
  const room = charactersIn(width * plotShare);
  fitTitle(axis, room);
  const { tickvals, ticktext } = axis;
  if (!tickvals || !ticktext?.length) {
    const names = [...new Set(data.flatMap((trace) => namesOf(trace.x)))];
    if (names.length > 0) axis.labelalias = aliasesOf(names, room / names.length);
  } else if (ticktext.every((label) => /\d/.test(label))) {
    // A reader can fill in the numbers that are left out, but not names.
    const every = Math.ceil(ticktext.length * (Math.max(...ticktext.map(lengthOf)) + 1) / room);
    axis.tickvals = tickvals.filter((_, at) => at % every === 0);
    axis.ticktext = ticktext.filter((_, at) => at % every === 0);
  } else {
    axis.ticktext = ticktext.map((label) => wrap(label, room / ticktext.length));
  }
}

function fitYAxis(axis: Axis, data: Trace[]): void {
  const names = data.flatMap((trace) => namesOf(trace.y));
  if (names.length > 0) axis.labelalias = aliasesOf(names, rowLabelLength);
  if (axis.ticktext) axis.ticktext = axis.ticktext.map((label) => wrap(label, rowLabelLength));
  // Named lanes explain themselves, so the title's width goes to the plot.
  const isLanes = axis.ticktext?.every((label) => /^\D/.test(label)) && !data.some(({ type }) => type === "heatmap");
  if (isLanes) axis.title = { text: "" };
  else fitTitle(axis, 45);
}

function fitAnnotation(annotation: Annotation, maxLength: number, size: number): void {
  annotation.font = { ...annotation.font, size };
  const isInMargin = annotation.xref === "paper" && annotation.x === 1 && annotation.xanchor === "left";
  annotation.text &&= wrap(annotation.text, isInMargin ? 8 : maxLength);
}

function fitTrace(trace: Trace, width: number): void {
  trace.name &&= wrap(trace.name, charactersIn(width - legendSymbolPx - 16));
  if (trace.textfont?.size) trace.textfont.size = Math.min(trace.textfont.size, fontSize);
  if (trace.mode === "markers+text" && Array.isArray(trace.text)) {
    trace.text = trace.text.map((text) => wrap(text, boxLabelLength));
    trace.textfont = { ...trace.textfont, size: smallFontSize };
  }
  // plotly.js would shrink the numbers in these cells to a few pixels. The colors and the hover text remain.
  if (trace.texttemplate && columnsOf(trace) > maxLabeledColumns) trace.texttemplate = "";
  if (trace.colorbar) trace.colorbar = { ...trace.colorbar, thickness: 10, xpad: 4 };
}

/** Estimates the height of a horizontal legend: one row if it fits, or else columns as wide as the widest entry. */
function legendHeight({ data, layout }: Figure, width: number): number {
  const names = data.filter((trace) => trace.showlegend !== false).map((trace) => trace.name ?? "");
  if (layout.showlegend === false || names.length === 0) return 0;
  const widths = names.map((name) => legendSymbolPx + lengthOf(name) * characterPx);
  const isOneRow = widths.reduce((sum, each) => sum + each) <= width;
  const columns = isOneRow ? names.length : Math.max(1, Math.floor(width / Math.max(...widths)));
  const lines = names.join("<br>").split("<br>").length;
  return (Math.ceil(lines / columns) + (layout.legend?.title?.text ? 1 : 0)) * legendRowPx + 10;
}

function fitMargins(figure: Figure, width: number, rise: number): void {
  const { layout } = figure;
  const { t: top = 20, b: bottom = 56, r: right = 0 } = layout.margin ?? {};
  const hasHeading = layout.annotations?.some(({ name, yref, y }) => !name && yref === "paper" && Number(y) >= 1);
  const newTop = (hasHeading ? 34 : 14) + rise;
  const plotHeight = layout.polar ? width - 50 : (layout.height ?? 420) - top - bottom;
  const hasLabelsOnRight = right > 100;
  layout.margin = { l: 8, r: hasLabelsOnRight ? 52 : 12, t: newTop, b: Math.min(bottom, 44) };
  layout.height = Math.round(newTop + plotHeight + Math.min(bottom, 44) + legendHeight(figure, width));
}

function fitLayout(layout: Layout, figure: Figure, width: number): void {
  for (const axis of axesOf(layout, "x")) fitXAxis(axis, figure.data, width);
  for (const axis of axesOf(layout, "y")) fitYAxis(axis, figure.data);
  // Text in boxes with a fixed width already fits them, and would overflow if it were wrapped again.
  if (layout.shapes?.some(({ name, xsizemode }) => !name && xsizemode === "pixel")) return;
  const columns = Math.max(0, ...figure.data.map(columnsOf));
  for (const annotation of layout.annotations ?? []) {
    // A heading may span the plot, a grid's label its cell, and any other label half of the plot.
    const parts = annotation.yref === "paper" && annotation.name !== "label" ? 1 : columns || 2;
    fitAnnotation(annotation, charactersIn(width * plotShare / parts), parts > 8 ? smallFontSize : fontSize);
  }
}

/** Changes the figure in place to fit the given width in pixels. Returns the sentences to list below it. */
export function fitToPhone(figure: Figure, width: number): Sentence[] {
  const { data, layout, frames } = figure;
  const { sentences, rise } = fitNotes(layout, width, charactersIn(width * plotShare));
  // The ticks at the ends of neighboring columns would touch.
  for (const axis of layout.xaxis2 ? axesOf(layout, "x") : []) {
    if (Array.isArray(axis.domain) && axis.domain[1] < 0.99) axis.domain[1] -= 0.04;
  }
  for (const trace of [...data, ...frames.flatMap((frame) => frame.data ?? [])]) fitTrace(trace, width);
  for (const frame of frames) {
    delete frame.layout?.legend;
    if (frame.layout) fitLayout(frame.layout, figure, width);
  }
  fitLayout(layout, figure, width);
  fitMargins(figure, width, rise);
  layout.font = { ...layout.font, size: fontSize };
  layout.legend = {
    ...layout.legend,
    orientation: "h", xref: "container", x: 0.01, xanchor: "left", yref: "container", y: 0, yanchor: "bottom",
    title: { ...layout.legend?.title, side: "top" },
  };
  return sentences;
}
