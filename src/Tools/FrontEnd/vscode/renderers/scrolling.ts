// Scrolls to a cell's result. VS Code's API reveals only whole cells, whose code would push the result out of view.
// The frame is as tall as the notebook, and the editor scrolls by moving it. Every position here is within the frame.
import { element } from "../../dom";

/** Small, because controls, their picture and the verdict below them take up a laptop's whole window. */
const MARGIN_PX = 4;
/** The height of a verdict's heading and two lines of its message. */
const MESSAGE_PX = 80;
const TOLERANCE_PX = 2;
const MAX_JUMPS = 4;
const POLL_MS = 50;
const AWAIT_OUTPUT_MS = 30_000;
const AWAIT_JUMP_MS = 5000;

interface Span {
  top: number;
  bottom: number;
}

/** How far the last jump landed from its target. It seldom changes, so the next result takes a single jump. */
let miss = 0;

/** Scrolls to an output, which VS Code gives an element with its ID. */
export async function showOutput(id: string): Promise<void> {
  await until(() => Boolean(document.getElementById(id)?.offsetHeight), AWAIT_OUTPUT_MS);
  await scroll(() => spanOf([id])?.top);
}

/** Scrolls just far enough to show a verdict's outputs, so that some code stays in view. Tall ones show their top. */
export async function showVerdict(ids: string[]): Promise<void> {
  await until(() => ids.every(isLaidOut), AWAIT_OUTPUT_MS);
  await scroll((view) => {
    const span = spanOf(ids);
    const verdict = spanOf(ids.slice(-1));
    if (!span || !verdict) return undefined;
    // In a short window, the verdict's message matters more than the top of its chart.
    return Math.max(nearestTop(span, view), verdict.top + MESSAGE_PX - view.height);
  });
}

/** Scrolls just far enough to show a panel's controls, with room for a verdict, so that its design stays in view. */
export async function showControls(id: string): Promise<void> {
  await until(() => isLaidOut(id), AWAIT_OUTPUT_MS);
  await scroll((view) => {
    const panel = document.getElementById(id)?.querySelector("control-panel");
    const span = measure([panel?.shadowRoot?.querySelector(".inputs") ?? null]);
    return span && nearestTop({ ...span, bottom: span.bottom + MESSAGE_PX }, view);
  });
}

/**
 * Fits a notebook's first game into the window, unless the reader scrolls first. It draws a diagram smaller before it
 * scrolls, so that the story above stays in view.
 */
export async function showOpener(id: string): Promise<void> {
  const panel = (): HTMLElement | null => document.getElementById(id)?.querySelector("control-panel") ?? null;
  const picture = (): HTMLElement | null =>
    [...panel()?.querySelectorAll<HTMLElement>("img, .plot:has(svg)") ?? []].at(-1) ?? null;
  const start = await visibleTop();
  await until(() => picture() !== null && isLaidOut(id), AWAIT_OUTPUT_MS);
  const { top, bottom } = await visiblePart();
  const game = measure([panel(), picture()]);
  if (!game || game.bottom <= bottom || Math.abs(top - start) > TOLERANCE_PX) return;
  // A panel that has shrunk its picture offers to enlarge it, which has to keep working.
  const isFullSize = Number(getComputedStyle(picture()!).getPropertyValue("--shrink") || 1) === 1;
  if (isFullSize) panel()!.classList.add("compact");
  await scroll((view) => {
    const span = measure([panel(), picture()]);
    return span && nearestTop(span, view);
  });
}

/** Scrolls just far enough to show consecutive parts of a text. Tall ones show their top. */
export async function showParts(parts: HTMLElement[]): Promise<void> {
  // VS Code hides a text outside the window, and gives it its position only when it comes back.
  await until(() => parts.every((part) => part.checkVisibility({ visibilityProperty: true })), AWAIT_JUMP_MS);
  await scroll((view) => {
    const span = measure(parts);
    return span && nearestTop(span, view);
  });
}

const nearestTop = (span: Span, view: DOMRectReadOnly): number =>
  Math.min(span.top, Math.max(view.top, span.bottom - view.height));

/** Whether an output has its full height, and VS Code has made room for it. */
function isLaidOut(id: string): boolean {
  const output = document.getElementById(id);
  if (!output?.offsetHeight) return false;
  const hasRoom = output.parentElement!.offsetHeight >= output.offsetHeight - TOLERANCE_PX;
  return hasRoom && [...output.querySelectorAll("img")].every(({ complete }) => complete);
}

/** Measures consecutive outputs with a margin. Returns undefined if another run has removed them. */
const spanOf = (ids: string[]): Span | undefined => measure(ids.map((id) => document.getElementById(id)));

function measure(parts: (HTMLElement | null)[]): Span | undefined {
  const boxes = parts.map((part) => part?.getBoundingClientRect());
  const first = boxes[0];
  const last = boxes.at(-1);
  return first && last && { top: first.top - MARGIN_PX, bottom: last.bottom + MARGIN_PX };
}

/** @param goalFor Says where the visible part of the frame should begin, given where it was at first. */
async function scroll(goalFor: (view: DOMRectReadOnly) => number | undefined): Promise<void> {
  const view = await visiblePart();
  // When a cell above the window changes its height, VS Code shifts the frame to keep the text still. It forgets that
  // shift when it follows a link, and misses by as much. Only a jump can measure the miss, so the next one corrects it.
  for (let jump = 0; jump < MAX_JUMPS; jump++) {
    const from = await visibleTop();
    const goal = goalFor(view);
    if (goal === undefined || Math.abs(goal - from) <= TOLERANCE_PX) return;
    const target = goal - miss;
    jumpTo(target);
    await until(async () => await visibleTop() !== from, AWAIT_JUMP_MS);
    miss = await visibleTop() - target;
  }
}

// The frame never scrolls by itself, but VS Code follows a link to a place in it.
function jumpTo(top: number): void {
  const link = element("a", { id: "course-result", href: "#course-result" });
  Object.assign(link.style, { position: "absolute", top: `${top}px` });
  document.body.append(link);
  link.addEventListener("click", (event) => event.preventDefault());
  link.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true, view: window }));
  link.remove();
}

const visibleTop = async (): Promise<number> => (await visiblePart()).top;

/** Finds the part of the frame that the editor shows. In a hidden tab, it waits. */
function visiblePart(): Promise<DOMRectReadOnly> {
  const cover = element("div");
  Object.assign(cover.style, { position: "fixed", inset: "0", pointerEvents: "none" });
  document.body.append(cover);
  return new Promise((resolve) => new IntersectionObserver((entries, observer) => {
    const { isIntersecting, intersectionRect } = entries.at(-1)!;
    if (!isIntersecting) return;
    observer.disconnect();
    cover.remove();
    resolve(intersectionRect);
  }).observe(cover));
}

async function until(condition: () => boolean | Promise<boolean>, limitMs: number): Promise<void> {
  for (let waitedMs = 0; waitedMs < limitMs && !await condition(); waitedMs += POLL_MS) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}
