// Reads the page's core path as a list of blocks. They are the page's own elements, so its cells keep working.
import { element, required } from "../dom";
import { figureBeats, isFigure } from "./figures";
import { predictionPoll, questionPoll } from "./poll";
import type { Kind, Piece } from "./steps";
import { addTimer } from "./timer";

/** The states that a step goes through before the next step, such as the numbered moments of a diagram. */
export interface Beats {
  readonly count: number;
  show(index: number): void;
}

export interface Block extends Piece<Block> {
  /** The cell or text that it belongs to, which may have a host note. */
  owner: HTMLElement;
  /** A function, because running a cell replaces its outputs. */
  elements(): Element[];
  beats?(): Beats | undefined;
}

const CORE_PATH_END = 'h2[id^="going-deeper"], h2#solutions-and-progress';

export function readBlocks(article: HTMLElement): Block[] {
  const end = article.querySelector(CORE_PATH_END);
  const owners = [...article.querySelectorAll<HTMLElement>(":scope > .failure, .prose, .cell[data-key]")]
    .filter((owner) => !end || owner.compareDocumentPosition(end) === Node.DOCUMENT_POSITION_FOLLOWING);
  // The steps decide what is hidden from here on.
  for (const folded of article.querySelectorAll(".folded")) folded.classList.remove("folded");
  const number = article.querySelector<HTMLElement>(".chapter-number");
  return [...number ? [block("heading", number)] : [], ...owners.flatMap(blocksOf), ...closing(article)];
}

function block(kind: Kind, owner: HTMLElement, shown: Element = owner): Block {
  return { kind, owner, elements: () => [shown] };
}

function blocksOf(owner: HTMLElement): Block[] {
  if (owner.matches(".cell")) return owner.closest(".exercise") && helpOf(owner) ? [exercise(owner)] : cell(owner);
  if (owner.matches(".failure")) return [block("text", owner)];
  if (owner.dataset.question) return pollBlocks(owner, questionPoll(owner), []);
  return [...owner.children].filter((child) => child.textContent.trim() || child.querySelector("img"))
    .map((child) => prose(owner, child));
}

function prose(owner: HTMLElement, child: Element): Block {
  if (child.matches("h1, h2, h3, h4, h5, h6")) return block("heading", owner, child);
  if (child.matches("p:not(.prompt)")) return block("paragraph", owner, child);
  // Hidden items aren't counted, so a list that continues on the next step would start at 1 again.
  if (child instanceof HTMLOListElement) {
    child.querySelectorAll<HTMLLIElement>(":scope > li").forEach((item, index) => { item.value = child.start + index; });
  }
  const parts = [...child.querySelectorAll(":scope > li, :scope > table > tbody > tr")];
  const whole = block("text", owner, child);
  return parts.length > 1 ? { ...whole, parts: parts.map((part) => block("text", owner, part)) } : whole;
}

const partsOf = (root: Element, selector: string): Element[] => [...root.querySelectorAll(`:scope > :is(${selector})`)];
const outputsOf = (root: Element): Element[] => [...root.querySelectorAll(":scope > .outputs > *")];
const codeOf = (root: Element): Element[] => partsOf(root, ".code, .hidden-input, .tools");

function helpOf(root: Element): Element | null {
  const next = root.nextElementSibling;
  return next?.matches(".exercise-help") ? next : next?.querySelector(":scope > .exercise-help") ?? null;
}

function cell(root: HTMLElement): Block[] {
  const saved = outputsOf(root);
  const outputs = saved.map((first, index) => output(root, first, index, index === saved.length - 1));
  const code: Block = {
    kind: root.querySelector(".hidden-input") ? "folded" : "code",
    owner: root,
    // An error belongs under the code, and so does any output of a cell that has no step for it.
    elements: () => [...codeOf(root), ...outputsOf(root).filter((each) => !saved.length || each.matches(".error"))],
  };
  const form = root.querySelector<HTMLFormElement>("form.guess");
  return [code, ...form ? pollBlocks(root, predictionPoll(form), outputs) : outputs];
}

/** After an edit, a cell may have more or fewer outputs than the book gave it steps for. */
function output(root: HTMLElement, saved: Element, index: number, isLast: boolean): Block {
  const shown = (): Element[] => {
    const all = outputsOf(root);
    return all.slice(Math.min(index, all.length - 1), isLast ? undefined : index + 1);
  };
  const status = (): Element[] => root.matches(".stale, :has(.run.stop)") ? partsOf(root, ".tools, .stale-notice") : [];
  return {
    kind: isFigure(saved) ? "figure" : "output",
    owner: root,
    elements: () => [...shown(), ...status(), ...isLast ? partsOf(root, ".original") : []],
    beats: () => figureBeats(shown().find(isFigure)),
  };
}

/** The unsolved stub's verdict says nothing to a room, so the output waits for a run. */
function exercise(root: HTMLElement): Block {
  const help = helpOf(root)!;
  const beats = addTimer(required(help, ".help-buttons"), Number(root.dataset.minutes ?? 0));
  let hasRun = false;
  root.addEventListener("cellresult", () => { hasRun = true; });
  const elements = (): Element[] => [...codeOf(root), ...hasRun ? partsOf(root, ".outputs") : [], help];
  return { kind: "exercise", owner: root, elements, beats: () => beats };
}

function pollBlocks(owner: HTMLElement, poll: ReturnType<typeof questionPoll>, outputs: Block[]): Block[] {
  const answer: Block = { ...block("answer", owner, poll.root), beats: () => poll.explaining };
  const voting: Block = { ...block("poll", owner, poll.root), beats: () => poll.voting };
  return [voting, ...outputs, ...poll.hasAnswer ? [answer] : []];
}

function closing(article: HTMLElement): Block[] {
  const heading = element("h2", {}, "That's the core path");
  const text = element("p", {}, "The rest of the chapter is in the book. Press Escape to go back to it.");
  const owner = article.appendChild(element("div", { className: "prose closing" }, heading, text));
  return [block("heading", owner, heading), block("paragraph", owner, text)];
}
