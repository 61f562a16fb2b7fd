// Reads the page's core path as a list of blocks. They are the page's own elements, so its cells keep working.
import { element, required } from "../dom";
import { resultForAnswer } from "./answers";
import { figureBeats, isControl, isFigure, promoteDiagram } from "./figures";
import type { Memory } from "./memory";
import type { Beats, Block } from "./model";
import { predictionPoll, questionPoll } from "./poll";
import { arrangeRounds, foldsAfter, isCode, PROMPT } from "./rounds";
import { type Kind, MAX_WORDS, sectionOf } from "./steps";
import { addTimer } from "./timer";

const CORE_PATH_END = 'h2[id^="going-deeper"], h2#solutions-and-progress';

/** Code of up to this many lines shares a step with its figure. */
const CALL_LINES = 3;

/** A list whose items average more words than this is prose with bullets. */
const MAX_ITEM_WORDS = 40;

const ORDINALS = ["first", "second", "third"];

export function readBlocks(article: HTMLElement, memory: Memory): Block[] {
  const end = article.querySelector(CORE_PATH_END);
  const owners = [...article.querySelectorAll<HTMLElement>(":scope > .failure, .prose, .cell[data-key]")]
    .filter((owner) => !end || owner.compareDocumentPosition(end) === Node.DOCUMENT_POSITION_FOLLOWING);
  // The steps decide what is hidden from here on.
  for (const folded of article.querySelectorAll(".folded")) folded.classList.remove("folded");
  const number = article.querySelector<HTMLElement>(".chapter-number");
  const blocks = owners.flatMap((owner) => blocksOf(owner, memory));
  keepOpening(blocks);
  keepQuestions(blocks);
  return [...number ? [block("heading", number)] : [], ...arrangeRounds(blocks, memory), ...closing(article, end !== null)];
}

function block(kind: Kind, owner: HTMLElement, shown: Element = owner): Block {
  return { kind, owner, elements: () => [shown] };
}

function blocksOf(owner: HTMLElement, memory: Memory): Block[] {
  if (owner.matches(".exercise .cell") && helpOf(owner)) return exercise(owner, memory);
  if (owner.matches(".cell")) return cell(owner, memory);
  if (owner.matches(".failure")) return [block("text", owner)];
  if (owner.dataset.question) {
    const poll = questionPoll(owner, memory);
    return [{ ...block("question", owner, poll.root), beats: () => thenAnswer(poll.voting, poll.explaining) }];
  }
  const folds = new Set<Element>(partsOf(owner, PROMPT).flatMap(foldsAfter));
  return [...owner.children]
    .filter((child) => !folds.has(child))
    .filter((child) => child.textContent.trim() || child.querySelector("img"))
    .map((child) => prose(owner, child));
}

function thenAnswer(voting: Beats, explaining: Beats): Beats {
  return {
    count: voting.count + explaining.count,
    answer: voting.count,
    show: (index) => index < voting.count ? voting.show(index) : explaining.show(index - voting.count),
  };
}

function prose(owner: HTMLElement, child: Element): Block {
  if (child.matches("h1, h2, h3, h4, h5, h6") || isSubtitle(child)) return block("heading", owner, child);
  if (child.matches(".predict")) return block("prompt", owner, child);
  if (child.matches(PROMPT)) return block("text", owner, child);
  // A remote can't open an answer that stands alone.
  if (child instanceof HTMLDetailsElement && child === owner.firstElementChild) child.open = true;
  const words = child.textContent.trim().split(/\s+/).length;
  const isTask = owner.closest(".exercise") !== null;
  const explainsSubtitle = isSubtitle(child.previousElementSibling);
  // The chapters set in bold only the terms that a reader should remember.
  const isKey = child.querySelector("strong, img") !== null || explainsSubtitle;
  if (child.matches("p:not(.prompt)") && !isTask) {
    return { ...block(isKey ? "key" : "paragraph", owner, child), words, pictures: picturesIn(child.textContent) };
  }
  const parts = [...child.querySelectorAll(":scope > li, :scope > table > tbody > tr")];
  const isWordy = child.matches("ul") && words > MAX_ITEM_WORDS * parts.length;
  if (isWordy && !isKey && !isTask) return { ...block("paragraph", owner, child), words };
  // Hidden items aren't counted, so a list that continues on the next step would start at 1 again.
  if (child instanceof HTMLOListElement) {
    child.querySelectorAll<HTMLLIElement>(":scope > li").forEach((item, index) => { item.value = child.start + index; });
  }
  const whole = block("text", owner, child);
  return parts.length > 1 ? { ...whole, parts: parts.map((part) => block("text", owner, part)) } : whole;
}

/** An italic line under a heading, such as the fallacy that its section is about. */
function isSubtitle(child: Element | null): boolean {
  if (!child?.matches("h2 + p")) return false;
  return child.querySelector(":scope > em")?.textContent === child.textContent;
}

/** Finds "the second picture". In a translated page it finds nothing, so the paragraph appears without a picture. */
function picturesIn(text: string): number[] {
  return [...ORDINALS.keys()]
    .filter((index) => new RegExp(`${ORDINALS[index]}\\s(picture|diagram|chart)\\b`, "i").test(text));
}

/** The title's step tells as much of the opening story as it has room for. */
function keepOpening(blocks: Block[]): void {
  let words = 0;
  for (const each of blocks.filter(({ owner, words }) => words && owner.querySelector("h1")).slice(0, 2)) {
    words += each.words!;
    if (words <= MAX_WORDS || words === each.words) each.kind = "key";
  }
}

/** A question that leads into an experiment is for the room, and so is the story between it and its heading. */
function keepQuestions(blocks: Block[]): void {
  for (const [index, each] of blocks.entries()) {
    if (!each.words || !each.elements()[0]!.textContent.trim().endsWith("?")) continue;
    const next = blocks.slice(index).find(({ words }) => !words);
    if (!next || !isCode(next)) continue;
    const section = sectionOf(blocks.slice(0, index + 1));
    const opensSection = section.every(({ words }) => words);
    for (const paragraph of opensSection ? section : [each]) paragraph.kind = "key";
  }
}

const partsOf = (root: Element, selector: string): Element[] => [...root.querySelectorAll(`:scope > :is(${selector})`)];
const outputsOf = (root: Element): Element[] =>
  [...root.querySelectorAll(":scope > .outputs > *")].map(promoteDiagram);
const codeOf = (root: Element): Element[] => partsOf(root, ".code, .hidden-input, .tools");

function helpOf(root: Element): Element | null {
  const next = root.nextElementSibling;
  return next?.matches(".exercise-help") ? next : next?.querySelector(":scope > .exercise-help") ?? null;
}

function cell(root: HTMLElement, memory: Memory): Block[] {
  const saved = outputsOf(root);
  const isFolded = root.querySelector(".hidden-input") !== null;
  const source = required(root, ".code code").textContent.trim();
  if (saved.length === 0 && (isFolded || /^#!import [^\n]*$/.test(source))) return [];
  const outputs = saved.map((first, index) => output(root, first, index, index === saved.length - 1));
  const form = root.querySelector<HTMLFormElement>("form.guess");
  const isCall = (form !== null || outputs[0]?.kind === "figure") && source.split("\n").length <= CALL_LINES;
  const code: Block = {
    kind: isFolded || isCall ? "call" : "code",
    owner: root,
    // An error belongs under the code, and so does any output of a cell that has no step for it.
    elements: () => [...codeOf(root), ...outputsOf(root).filter((each) => !saved.length || each.matches(".error"))],
  };
  if (!form) return [code, ...outputs];
  const poll = predictionPoll(form, memory);
  const answer: Block = { ...block("answer", root, poll.root), beats: () => poll.explaining };
  const voting: Block = { ...block("poll", root, poll.root), beats: () => poll.voting };
  return [code, voting, ...outputs, ...poll.hasAnswer ? [answer] : []];
}

/** After an edit, a cell may have more or fewer outputs than the book gave it steps for. */
function output(root: HTMLElement, saved: Element, index: number, isLast: boolean): Block {
  const shown = (): Element[] => {
    const all = outputsOf(root);
    return all.slice(Math.min(index, all.length - 1), isLast ? undefined : index + 1);
  };
  const status = (): Element[] => root.matches(".stale, :has(.run.stop)") ? partsOf(root, ".tools, .stale-notice") : [];
  const result: Block = {
    kind: isFigure(saved) ? "figure" : "output",
    varies: isControl(saved),
    owner: root,
    elements: () => [...shown(), ...status(), ...isLast ? partsOf(root, ".original") : []],
    beats: () => figureBeats(shown().find(isFigure)),
    withAnswer: () => resultForAnswer(result, saved),
  };
  return result;
}

/** The unsolved stub's verdict says nothing to a room, so the output waits for a run. */
function exercise(root: HTMLElement, memory: Memory): Block[] {
  const help = helpOf(root)!;
  const beats = addTimer(required(help, ".help-buttons"), root, memory);
  let hasRun = false;
  root.addEventListener("cellresult", () => { hasRun = true; });
  return [
    { kind: "exercise", owner: root, elements: () => [...codeOf(root), ...hasRun ? outputsOf(root) : []] },
    { ...block("timer", root, help), beats: () => beats },
  ];
}

function closing(article: HTMLElement, hasMore: boolean): Block[] {
  const heading = element("h2", {}, hasMore ? "That's the core path" : "That's the end");
  const rest = hasMore ? "The rest of the chapter" : "The whole text";
  const text = element("p", {}, `${rest} is in the book. Press Escape to go back to it.`);
  const owner = article.appendChild(element("div", { className: "prose closing" }, heading, text));
  return [block("heading", owner, heading), block("key", owner, text)];
}
