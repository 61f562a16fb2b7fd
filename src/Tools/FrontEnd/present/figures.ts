// Scales diagrams and charts to the room that they have, and steps through those that tell a story.
import { element, required } from "../dom";
import type { ControlPanel } from "../shared/controls/panel";
import type { DiagramView } from "../shared/diagram/main";
import type { Drawing, Step } from "../shared/diagram/markers";
import type { Beats } from "./model";
import { PANEL_STYLES } from "./panel-styles";

interface Size {
  width: number;
  height: number;
}

/** Below this, a figure's labels are too small, so it scrolls instead. */
const MIN_SCALE = 0.7;
const MAX_SCALE = 1.9;

/** The same as in present.css. */
const CHART_WIDTH = 840;

/** A numbered moment is enlarged at least this much, even if the picture's top or bottom is then cut off. */
const MOMENT_SCALE = 1.4;

/** The blank strip under a diagram's last sentence is at least this high. See Canvas.Margin in C#. */
const SENTENCE_MARGIN = 16;

const currentMoments = new WeakMap<Element, Step>();

export function isFigure(output: Element): output is HTMLElement {
  return output.matches("control-panel, .chart, :has(> .diagram)");
}

/** Makes a figure of a report that has a diagram inside, such as a search's, and folds its log under the diagram. */
export function promoteDiagram(output: Element): Element {
  const image = output.querySelector(":scope > .fundamentals-image");
  if (!image) return output;
  const diagram = element("div", { className: "diagram" });
  image.replaceWith(diagram);
  diagram.append(element("figure", { className: "picture" }, ...image.children));
  const log = output.querySelector(":scope > .run-log");
  if (log) diagram.after(element("details", {}, element("summary", {}, "Log"), log));
  output.classList.replace("out-html", "report");
  return output;
}

export const isControl = (output: Element): output is ControlPanel => output.matches("control-panel");

const viewOf = (figure: Element): DiagramView | null => figure.querySelector<DiagramView>(".diagram diagram-view");
const drawingOf = (figure: Element): Drawing | undefined => viewOf(figure)?.drawing;
const bottomOf = ({ parts }: Drawing): number => Math.max(...parts.map(({ y, height }) => y + height));

/** A storyboard's steps are whole panels, which hold their own captions. */
const isPanel = (drawing: Drawing, { mark }: Step): boolean => drawing.parts.some(({ x, y }) => x === mark.x && y === mark.y);

export function figureBeats(figure: HTMLElement | undefined): Beats | undefined {
  if (figure && isControl(figure)) return undefined;
  const slider = figure?.querySelector<HTMLInputElement>(".slider input");
  if (slider) return { count: Number(slider.max) + 1, show: (index) => slide(slider, index) };
  const moments = figure && drawingOf(figure)?.steps.filter(({ number }) => number > 0).sort((a, b) => a.number - b.number);
  return moments && { count: moments.length + 1, aloneFrom: 1, show: (index) => showMoment(figure, moments[index - 1]) };
}

function slide(slider: HTMLInputElement, index: number): void {
  slider.valueAsNumber = index;
  slider.dispatchEvent(new Event("input"));
}

/** Shows the whole picture again. An answer is about a control's start, so it goes back there, unless it's an attack. */
export function resetFigure(figure: HTMLElement, isExplained: boolean): void {
  if (!isControl(figure)) return showMoment(figure, undefined);
  figure.stage(PANEL_STYLES);
  if (isExplained && !figure.isAttack) figure.reset();
}

function showMoment(figure: HTMLElement, moment: Step | undefined): void {
  const hasCaption = moment !== undefined && !isPanel(drawingOf(figure)!, moment);
  figure.querySelector(".moment")?.remove();
  figure.classList.toggle("at-moment", hasCaption);
  viewOf(figure)?.show(hasCaption ? moment : undefined);
  if (!moment) return void currentMoments.delete(figure);
  currentMoments.set(figure, moment);
  figure.append(element("p", { className: hasCaption ? "moment" : "moment offscreen", role: "status" },
    element("strong", {}, `${moment.number}`), element("span", {}, moment.text)));
}

/** Returns the scale, at which 1 is the size that it has in the book. */
export function sizeFigure(figure: HTMLElement, room: Size, { mayScroll = false } = {}): number {
  if (isControl(figure)) return sizeControl(figure, room);
  const drawing = drawingOf(figure);
  const moment = currentMoments.get(figure);
  if (drawing && moment) return zoomIn(figure, room, drawing, moment);
  if (!drawing && !figure.matches(".chart")) return 1;
  const cut = drawing ? cropHeader(figure, drawing) : 0;
  // A playback or a map has its player under the drawing.
  const hasPlayer = viewOf(figure)?.hasPlayer ?? false;
  const whole = drawing && hasPlayer
    ? { width: drawing.width, height: viewOf(figure)!.offsetHeight }
    : drawing ?? { width: CHART_WIDTH, height: required(figure, ".plot").offsetHeight };
  const margin = drawing && cut > 0 && !hasPlayer ? blankBelow(drawing) : 0;
  const size = { width: whole.width, height: whole.height - cut - margin };
  const fitted = scaleToFit(size, room);
  const scale = mayScroll && fitted < MIN_SCALE ? Math.min(room.width / size.width, MOMENT_SCALE) : fitted;
  setLengths(figure, scale, { width: size.width * scale, height: size.height * scale, left: 0, top: -cut * scale });
  return scale;
}

/** In a cropped control, a line of text stands in for a diagram's header. Returns the height to cut off. */
function cropHeader(figure: HTMLElement, { parts, above }: Drawing): number {
  const title = above.filter(({ kind }) => kind === "heading").map(({ text }) => text).join(" ");
  const isCropped = figure.matches(".cropped > *") && title !== "";
  if (isCropped) figure.dataset.title = title;
  else delete figure.dataset.title;
  return isCropped ? Math.min(...parts.map(({ y }) => y)) : 0;
}

/** The height of the margin at a diagram's bottom, which is cut off along with its header. */
function blankBelow(drawing: Drawing): number {
  return Math.min(drawing.height - bottomOf(drawing), SENTENCE_MARGIN);
}

/** Its pictures stand side by side, and so do a single picture and a table. Without a picture, text shrinks into it. */
function sizeControl(control: HTMLElement, room: Size): number {
  const outputs = [...control.children] as HTMLElement[];
  const pictures = outputs.filter(isFigure);
  const isPair = outputs.length === 2 && pictures.length === 1;
  control.classList.toggle("several", outputs.length > 1 && pictures.length > 0);
  control.classList.toggle("pair", isPair);
  if (pictures.length > 0) {
    // The room is what the table leaves below it, but its picture is beside it.
    const beside = isPair && room.width > 0 ? outputs.find((output) => output !== pictures[0])!.offsetHeight : 0;
    const share = { width: Math.floor(room.width / (isPair ? 2 : pictures.length)), height: room.height + beside };
    const scales = pictures.map((picture) => sizeFigure(picture, share));
    // The next chart inherits this size while it is being drawn.
    control.style.cssText = pictures[0]!.style.cssText;
    return Math.min(...scales);
  }
  for (const { style } of outputs) style.zoom = "1";
  const height = outputs.reduce((sum, { offsetHeight }) => sum + offsetHeight, 1);
  const width = Math.max(1, ...outputs.map(({ scrollWidth }) => scrollWidth));
  const scale = Math.max(0.01, Math.min(room.height / height, room.width / width, 1));
  for (const { style } of outputs) style.zoom = `${scale}`;
  return scale;
}

function scaleToFit(size: Size, room: Size): number {
  return Math.max(0, Math.min(room.width / size.width, room.height / size.height, MAX_SCALE));
}

function zoomIn(figure: HTMLElement, room: Size, drawing: Drawing, moment: Step): number {
  const [{ mark }, panel] = [moment, isPanel(drawing, moment)];
  const area = panel ? mark : { x: 0, y: 0, width: drawing.width, height: bottomOf(drawing) };
  const scale = panel
    ? Math.min(room.width / area.width, room.height / area.height)
    : Math.max(scaleToFit(area, room), Math.min(room.width / area.width, MOMENT_SCALE));
  const height = Math.min(area.height * scale, room.height);
  const centered = (mark.y + mark.height / 2) * scale - height / 2;
  const top = Math.max(area.y * scale, Math.min(centered, (area.y + area.height) * scale - height));
  setLengths(figure, scale, { width: area.width * scale, height, left: -area.x * scale, top: -top });
  return scale;
}

function setLengths(figure: HTMLElement, scale: number, pixels: Record<string, number>): void {
  figure.style.setProperty("--scale", `${scale}`);
  for (const [name, value] of Object.entries(pixels)) figure.style.setProperty(`--${name}`, `${Math.floor(value)}px`);
}
