// Scales diagrams and charts to the room that they have, and steps through those that tell a story.
import { element, required } from "../dom";
import type { StepperControls } from "../page/stepper/main";
import type { DiagramView } from "../shared/diagram/main";
import type { Drawing, Step } from "../shared/diagram/markers";
import type { Beats } from "./blocks";

interface Size {
  width: number;
  height: number;
}

/** Below this, a figure's labels are too small, so it scrolls instead. */
const MIN_SCALE = 0.8;
const MAX_SCALE = 1.9;

/** The same as in present.css. */
const CHART_WIDTH = 840;

/** A numbered moment is enlarged at least this much, even if the picture's top or bottom is then cut off. */
const MOMENT_SCALE = 1.4;

const currentMoments = new WeakMap<Element, Step>();

export function isFigure(output: Element): output is HTMLElement {
  return output.matches(".chart, :has(> .diagram)");
}

const viewOf = (figure: Element): DiagramView | null => figure.querySelector<DiagramView>(".diagram diagram-view");
const drawingOf = (figure: Element): Drawing | undefined => viewOf(figure)?.drawing;

/** A storyboard's steps are whole panels, which hold their own captions. */
const isPanel = (drawing: Drawing, { mark }: Step): boolean => drawing.parts.some(({ x, y }) => x === mark.x && y === mark.y);

/** Whether it is a diagram that would be too small in half of the screen's width. */
export function isWide(output: Element): boolean {
  const drawing = drawingOf(output);
  return drawing !== undefined && drawing.width > 2.3 * drawing.height;
}

export function figureBeats(figure: HTMLElement | undefined): Beats | undefined {
  const story = figure?.querySelector<StepperControls>(".story");
  const slider = figure?.querySelector<HTMLInputElement>(".slider input");
  if (story) return story.stepper;
  if (slider) return { count: Number(slider.max) + 1, show: (index) => slide(slider, index) };
  const moments = figure && drawingOf(figure)?.steps.filter(({ number }) => number > 0).sort((a, b) => a.number - b.number);
  return moments && { count: moments.length + 1, show: (index) => showMoment(figure, moments[index - 1]) };
}

function slide(slider: HTMLInputElement, index: number): void {
  slider.valueAsNumber = index;
  slider.dispatchEvent(new Event("input"));
}

/** Shows the whole picture again. */
export function resetFigure(figure: HTMLElement): void {
  showMoment(figure, undefined);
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

export function sizeFigure(figure: HTMLElement, room: Size, { mayScroll = false } = {}): void {
  const drawing = drawingOf(figure);
  const moment = currentMoments.get(figure);
  if (drawing && moment) return zoomIn(figure, room, drawing, moment);
  if (!drawing && !figure.matches(".chart")) return;
  const size = drawing ?? { width: CHART_WIDTH, height: required(figure, ".plot").offsetHeight };
  const fitted = scaleToFit(size, room);
  const scale = mayScroll && fitted < MIN_SCALE ? Math.min(room.width / size.width, MOMENT_SCALE) : fitted;
  setLengths(figure, scale, { width: size.width * scale, height: size.height * scale, left: 0, top: 0 });
}

function scaleToFit(size: Size, room: Size): number {
  return Math.max(0, Math.min(room.width / size.width, room.height / size.height, MAX_SCALE));
}

function zoomIn(figure: HTMLElement, room: Size, drawing: Drawing, moment: Step): void {
  const [{ mark }, panel] = [moment, isPanel(drawing, moment)];
  const bottom = Math.max(...drawing.parts.map(({ y, height }) => y + height));
  const area = panel ? mark : { x: 0, y: 0, width: drawing.width, height: bottom };
  const scale = panel
    ? Math.min(room.width / area.width, room.height / area.height)
    : Math.max(scaleToFit(area, room), Math.min(room.width / area.width, MOMENT_SCALE));
  const height = Math.min(area.height * scale, room.height);
  const centered = (mark.y + mark.height / 2) * scale - height / 2;
  const top = Math.max(area.y * scale, Math.min(centered, (area.y + area.height) * scale - height));
  setLengths(figure, scale, { width: area.width * scale, height, left: -area.x * scale, top: -top });
}

function setLengths(figure: HTMLElement, scale: number, pixels: Record<string, number>): void {
  figure.style.setProperty("--scale", `${scale}`);
  for (const [name, value] of Object.entries(pixels)) figure.style.setProperty(`--${name}`, `${Math.floor(value)}px`);
}
