// Arranges "break it, fix it, break your fix" as one loop, in which the code is always one step before its picture.
import { element } from "../dom";
import type { Memory } from "./memory";
import type { Block } from "./model";
import { isResult, sectionOf } from "./steps";
import { addTimer } from "./timer";

/** "Change one thing", or any other paragraph that has a folded answer. */
export const PROMPT = ".change, p:has(+ details):not(.exercise *)";

export const isCode = ({ kind }: Block): boolean => kind === "code" || kind === "call";
const isEditable = ({ kind }: Block): boolean => kind === "code";
const isPrompt = (block: Block): boolean => block.kind === "text" && block.elements()[0]!.matches(PROMPT);

export function arrangeRounds(blocks: Block[], memory: Memory): Block[] {
  for (const [index, block] of blocks.entries()) {
    if (!block.varies) continue;
    block.design = designOf(block, blocks.slice(0, index));
    keepExplanation(block, blocks.slice(index));
  }
  return blocks.flatMap((block, index) => isPrompt(block) ? loopOf(block, blocks.slice(0, index), memory) : [block]);
}

/** A prompt's hints and its answer. */
export function foldsAfter(prompt: Element): HTMLDetailsElement[] {
  const next = prompt.nextElementSibling;
  return next instanceof HTMLDetailsElement ? [next, ...foldsAfter(next)] : [];
}

/** The code that a live picture runs: its own cell's, or else the last of its section that has no result. */
function designOf(picture: Block, earlier: Block[]): Block | undefined {
  const section = sectionOf(earlier);
  const hasOtherResult = (code: Block): boolean =>
    code.owner !== picture.owner && section.some((block) => isResult(block) && block.owner === code.owner);
  return section.findLast((block) => isEditable(block) && !hasOtherResult(block));
}

const explains = (block: Block, game: Block): boolean => block.owner.dataset.explains === game.owner.dataset.key;

/** An explanation's first paragraph gets a step. As a note, it would belong to the game that it gives away. */
function keepExplanation(game: Block, later: Block[]): void {
  const first = later.find((block) => block.words && explains(block, game));
  if (first) first.kind = "key";
}

/** The experiment comes back between a prompt and its answer, so that the host can try the change. */
function loopOf(prompt: Block, earlier: Block[], memory: Memory): Block[] {
  const section = sectionOf(earlier);
  const game = earlier.find((block) => block.varies && explains(prompt, block));
  const result = game ?? section.findLast(isResult);
  const hints = foldsAfter(prompt.elements()[0]!);
  const answer = hints.pop();
  if (!answer && !result?.design) return [{ ...prompt, subject: mentionedIn(prompt, earlier) }];
  const code = codeToChange(prompt, result, section);
  const subject: Block | undefined = code && { ...code, kind: "code" };
  // In a book that can't run the edit, the old result would pass for the new one.
  const canRun = "live" in document.documentElement.dataset;
  const task: Block = { ...prompt, subject, elements: () => [...prompt.elements(), ...hints] };
  return [
    task,
    ...timerOf(task, memory),
    ...subject ? [subject] : [],
    ...result && canRun ? [{ ...result, design: subject, beats: () => undefined }] : [],
    ...answer ? [answerTo(prompt, answer)] : [],
  ];
}

function answerTo(prompt: Block, answer: HTMLDetailsElement): Block {
  answer.open = true;
  return { kind: "text", owner: prompt.owner, elements: () => [answer], subject: prompt };
}

function codeToChange(prompt: Block, result: Block | undefined, section: Block[]): Block | undefined {
  // A game's folded cell mentions the design's names too.
  if (result?.design) return mentionedIn(prompt, section.filter(isEditable)) ?? result.design;
  return mentionedIn(prompt, section) ?? (result?.varies ? undefined : section.find(isCode));
}

/** The code that a prompt mentions first. The earliest cell that has a name is the one that declares it. */
function mentionedIn(prompt: Block, earlier: Block[]): Block | undefined {
  const name = prompt.elements()[0]!.querySelector("code")?.textContent;
  if (!name) return undefined;
  // Scenarios repeat their lines, and a line that has yet to be added is in no cell.
  if (/the last cell|thing\.\sAdd\s/.test(prompt.elements()[0]!.textContent)) return earlier.findLast(isCode);
  const wordsOf = (code: string): string => ` ${code.match(/\w+/g)?.join(" ")} `;
  return earlier.filter(isCode)
    .find(({ owner }) => wordsOf(owner.querySelector(":scope > .code")?.textContent ?? "").includes(wordsOf(name)));
}

/** A task that has minutes of its own gets a timer, as an exercise does. */
function timerOf(task: Block, memory: Memory): Block[] {
  const { owner } = task;
  if (!owner.dataset.minutes) return [];
  const place = owner.appendChild(element("div", { className: "help-buttons" }));
  const beats = addTimer(place, owner, memory);
  return [{ kind: "timer", owner, elements: () => [place], beats: () => beats, subject: task }];
}
