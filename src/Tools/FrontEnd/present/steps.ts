// Groups a chapter's blocks into steps that each fit the screen, and leaves the rest of its prose to the host's notes.

export type Kind =
  /** Stays with whatever follows it. */
  | "heading"
  /** Prose that is shown only where a step has room for it. */
  | "paragraph"
  /** Prose that is always shown, such as a definition. */
  | "key"
  /** A list, table, listing or prompt. */
  | "text"
  /** The paragraph that asks for a prediction. */
  | "prompt"
  | "code"
  /** Code that is folded or very short, which stays with its result. */
  | "call"
  /** An output other than a figure. */
  | "output"
  /** A diagram, chart or control. */
  | "figure"
  /** An exercise's cell, and the timer and hints that follow it. */
  | "exercise" | "timer"
  /** A prediction's vote, and the answer that follows its result. */
  | "poll" | "answer"
  /** A multiple-choice question with its explanations. */
  | "question";

export interface Piece<Self> {
  kind: Kind;
  /** A list's items or a table's rows, for when the whole doesn't fit. */
  parts?: Self[];
  /** The length of its prose. */
  words?: number;
  /** The pictures that its prose names by their position, from 0. */
  pictures?: number[];
  /** Whether it is a control, whose picture may show the opposite of the case that a paragraph describes. */
  varies?: boolean;
  /** The code that a control runs, which the step before it has to show. */
  design?: Self | undefined;
  /** The code that it asks the room to change, or the prompt that it answers or times. */
  subject?: Self | undefined;
}

export interface Step<Block> {
  blocks: Block[];
  /** What appears with its result at the end: a prediction's answer, and the paragraph that explains it. */
  ending: Block[];
  /** The prose that the host says instead of showing it. */
  notes: Block[];
}

/** The most prose that one step shows, unless a single block is longer. */
export const MAX_WORDS = 100;

/** A paragraph that is any longer is shown only if it is a key paragraph or a vote needs it. */
const MAX_ASIDE_WORDS = 60;

/** Whether these blocks fit on the screen together. */
type Fits<Block> = (blocks: Block[]) => boolean;

const is = (...kinds: Kind[]) => (block: Piece<unknown> | undefined): boolean => kinds.some((kind) => kind === block?.kind);
const isProse = is("paragraph", "key");
export const isResult = is("figure", "output");

const wordsIn = (blocks: Piece<unknown>[]): number => blocks.filter(isProse).reduce((sum, { words = 0 }) => sum + words, 0);

/** The last items of a list, as far back as they all match. */
function trailing<Item>(items: Item[], matches: (item: Item) => boolean): Item[] {
  return items.slice(items.findLastIndex((item) => !matches(item)) + 1);
}

/** The blocks since the last heading. */
export function sectionOf<Block extends Piece<Block>>(blocks: Block[]): Block[] {
  return trailing(blocks, ({ kind }) => kind !== "heading");
}

/** What is on the screen at a step's end. A figure or an answer needs the room that the heading and code had. */
export function endOf<Block extends Piece<Block>>(blocks: Block[], ending: Block[]): Block[] {
  return [...is("figure")(blocks.at(-1)) || ending.some(is("answer")) ? blocks.filter(isResult) : blocks, ...ending];
}

/** @param wraps Whether a vote on these blocks has to wrap lines of its code. */
export function toSteps<Block extends Piece<Block>>(
  blocks: Block[],
  fits: Fits<Block>,
  wraps: (blocks: Block[]) => boolean,
): Step<Block>[] {
  const layout = new Layout(fits);
  const votes = new Map(blocks.filter(is("poll")).map((poll) => [poll, planVote(blocks, poll, fits, wraps)]));
  const taken = new Set([...votes.values()].flatMap((vote) => vote.taken));
  const needed = new Set([...votes.values()].map((vote) => vote.needed));
  for (const [index, block] of blocks.entries()) {
    const before = blocks.slice(0, index).filter(({ kind }) => kind !== "answer");
    const result = isProse(block) ? resultExplainedBy(block, before) : undefined;
    if ((result && layout.explain(result, block)) || taken.has(block)) continue;
    if (needed.has(block)) layout.place(block);
    else if (block.kind === "paragraph" && isResult(before.at(-1))) layout.steps.at(-1)!.notes.push(block);
    else if (block.kind === "poll") layout.vote(block, votes.get(block)!);
    else if (block.varies) layout.play(block);
    else if (block.kind === "timer") layout.time(block, block.subject ? [block.subject] : taskOf(before));
    else layout.add(block);
  }
  layout.endSection();
  return layout.steps;
}

/** That is certain only for the first paragraph after a single, fixed result, or one that names its picture. */
function resultExplainedBy<Block extends Piece<Block>>(paragraph: Block, before: Block[]): Block | undefined {
  const prose = trailing(before, isProse);
  const cells = trailing(before.slice(0, before.length - prose.length), is("code", "call", "poll", "figure", "output"));
  if (!isResult(cells.at(-1)) || cells.some(({ varies }) => varies)) return undefined;
  const results = cells.filter(isResult);
  if (results.length === 1) return prose.length === 0 ? results[0] : undefined;
  const [named, ...others] = paragraph.pictures ?? [];
  return named === undefined || others.length > 0 ? undefined : results.filter(is("figure"))[named];
}

/** The heading and the text of the exercise that these blocks end with. */
function taskOf<Block extends Piece<Block>>(blocks: Block[]): Block[] {
  return [...blocks.filter(is("heading")).slice(-1), ...sectionOf(blocks).filter(is("text"))];
}

interface Vote<Block> {
  /** The code and facts that share the screen with the poll. */
  shown: Block[];
  /** Those of them that lead up to the poll, and so need no earlier step. */
  taken: Block[];
  /** The nearest fact if it didn't fit, which the step before then has to show. */
  needed: Block | undefined;
  /** The code that the room predicts the result of. */
  own: Block;
}

/** Fills a vote's screen with its prompt, its cell's code, and the nearest facts and definitions of its section. */
function planVote<Block extends Piece<Block>>(
  blocks: Block[],
  poll: Block,
  fits: Fits<Block>,
  wraps: (blocks: Block[]) => boolean,
): Vote<Block> {
  const before = blocks.slice(0, blocks.indexOf(poll));
  const section = sectionOf(before);
  const setup = trailing(section, (block) => !is("figure", "output", "answer")(block));
  const [prompt, own] = [setup.findLast(is("prompt")), setup.at(-1)!];
  // The paragraph after a result is about that result.
  const facts = setup.slice(setup.length < section.length ? 1 : 0).filter(is("paragraph", "key", "text")).reverse();
  const design = own.kind === "call" ? blocks[before.length + 1]?.design : undefined;
  const definitions = design ?? section.findLast((block, index) => block.kind === "code" && block !== own
    && !is("figure", "output", "poll")(section[index + 1]));
  const opensSection = section.every((block) =>
    block === own || block === definitions || is("paragraph", "key", "text", "prompt")(block));
  const headings = opensSection ? trailing(before.slice(0, before.length - section.length), is("heading")) : [];

  let shown = prompt ? [prompt] : [];
  // A call says little, so the code that it runs comes first.
  const wishes = own.kind === "call" ? [facts[0], definitions, own, facts[1]] : [own, facts[0], definitions, facts[1]];
  for (const block of design ? [design, facts[0], facts[1]] : wishes) {
    if (!block || (block === definitions && own.kind === "code" && !shown.includes(own))) continue;
    const more = section.filter((each) => each === block || shown.includes(each));
    if (wordsIn(more) <= MAX_WORDS && fits([...headings, ...more, poll])) shown = more;
  }
  // The room first gets to read such code on a step of its own, where it has the whole width.
  const needsOwnStep = (block: Block): boolean => block.kind === "code" && wraps([...headings, ...shown, poll]);
  const leadUp = trailing(setup, (block) =>
    (shown.includes(block) && !needsOwnStep(block)) || is("paragraph", "call")(block));
  const taken = setup.filter((block) => block === prompt || (shown.includes(block) && leadUp.includes(block)));
  return { shown, taken, own, needed: facts[0] && !shown.includes(facts[0]) ? facts[0] : undefined };
}

class Layout<Block extends Piece<Block>> {
  readonly steps: Step<Block>[] = [];

  /** Headings, calls and paragraphs whose step depends on what follows them. */
  #waiting: Block[] = [];
  /** The code that the room has just voted on. */
  #votedOn: Block | undefined;

  constructor(private readonly fits: Fits<Block>) {}

  add(block: Block): void {
    if (block.kind === "heading") this.endSection();
    if (is("heading", "paragraph", "call")(block)) this.#waiting.push(block);
    else if (block.kind === "answer") this.steps.at(-1)!.ending.push(block);
    else if (block.kind === "question") this.#open([...this.#waiting.filter(is("heading")), block]);
    else this.place(block);
  }

  vote(poll: Block, { shown, own }: Vote<Block>): void {
    this.#open([...this.#waiting.filter(is("heading")), ...shown, poll]);
    // A call that the vote had no room for has no other step.
    if (own.kind === "call" && !shown.includes(own)) this.#waiting.push(own);
    else this.#votedOn = own;
  }

  /** A live picture has its step to itself, right after the code that it runs. */
  play(picture: Block): void {
    const calls = this.#waiting.filter(is("call"));
    if (this.#waiting.some(is("heading"))) this.endSection();
    const { design } = picture;
    if (design && !this.steps.at(-1)?.blocks.includes(design)) this.#open([design]);
    this.#open([...this.#waiting.filter(is("heading")), ...calls, picture]);
  }

  /** The room has the stub on its own screens, so it's the task that stays up while the timer runs. */
  time(timer: Block, task: Block[]): void {
    const last = this.steps.at(-1)!;
    const hasTask = task.every((block) => last.blocks.includes(block));
    if (hasTask && this.fits([...last.blocks, timer])) return this.#extend(last, [timer]);
    // A long task loses its beginning, because the story comes before the rules.
    const options = task.map((_, start) => [...task.slice(start), timer]);
    this.#open(options.find((blocks) => this.fits(blocks)) ?? [timer]);
  }

  /** Ends a result's step with a paragraph, and says whether there was room for it. */
  explain(result: Block, paragraph: Block): boolean {
    const step = this.steps.findLast(({ blocks }) => blocks.includes(result))!;
    if (step.ending.some(isProse) || (paragraph.kind !== "key" && wordsIn([paragraph]) > MAX_ASIDE_WORDS)) return false;
    const hasRoom = this.#hasRoom(endOf(step.blocks, [...step.ending, paragraph]));
    if (hasRoom) step.ending.push(paragraph);
    return hasRoom;
  }

  /** Adds a block to the last step if it can, and otherwise starts a step with it. */
  place(block: Block): void {
    const last = this.steps.at(-1);
    // A prompt may have brought its subject along.
    if (last?.blocks.includes(block)) return;
    const bare = [...this.#waiting.filter(is("heading", "call")), block];
    const companion = this.#companionOf(block);
    const options = [...companion ? [[...bare.slice(0, -1), companion, block]] : [], bare];
    const alone = options.find((blocks) => this.#hasRoom(blocks));
    if (block.parts && !alone) return block.parts.forEach((part) => this.place(part));
    if (!alone && block.kind !== "figure" && this.#waiting.some(is("heading")) && this.#waiting.some(is("paragraph"))) {
      // The block needs the room that its heading would take.
      this.endSection();
      return this.place(block);
    }
    // A list or a listing makes little sense without the paragraph that leads into it.
    const joined = last && this.#mayJoin(last, block)
      && (block.kind === "text" ? [alone ?? bare] : options).find((more) => this.#hasRoom([...last.blocks, ...more]));
    if (joined) this.#extend(last, joined);
    else this.#open(alone ?? bare);
  }

  /** A section with nothing else to show gets its first paragraph. */
  endSection(): void {
    const [headings, first] = [this.#waiting.filter(is("heading")), this.#waiting.find(is("paragraph"))];
    if (first && (headings.length > 0 || this.steps.length === 0)) this.#open([...headings, first]);
    else if (first) this.#extend(this.steps.at(-1)!, []);
  }

  /** What a block is shown with if there is room: the code that it is about, or the paragraph that introduces it. */
  #companionOf(block: Block): Block | undefined {
    if (block.kind === "figure" || isProse(block)) return undefined;
    const intro = this.#waiting.findLast(is("paragraph"));
    return block.subject ?? this.#votedOn ?? (intro && wordsIn([intro]) <= MAX_ASIDE_WORDS ? intro : undefined);
  }

  #mayJoin({ blocks, ending }: Step<Block>, block: Block): boolean {
    if (block.kind === "figure" || block.subject || this.#waiting.some(is("heading")) || ending.length > 0) return false;
    const followsAnswer = is("text")(blocks.at(-1)!.subject);
    if (followsAnswer && isProse(block)) return false;
    if (is("output")(blocks.at(-1))) return block.kind === "output" && this.#waiting.length === 0;
    return !is("figure", "timer", "poll", "question")(blocks.at(-1));
  }

  #hasRoom(blocks: Block[]): boolean {
    return (wordsIn(blocks) <= MAX_WORDS || blocks.filter(isProse).length === 1) && this.fits(blocks);
  }

  #open(blocks: Block[]): void {
    const step: Step<Block> = { blocks: [], ending: [], notes: [] };
    this.#extend(step, blocks);
    this.steps.push(step);
  }

  /** The last paragraph that is left out leads up to these blocks, and the others go on from the step before. */
  #extend(step: Step<Block>, blocks: Block[]): void {
    const paragraphs = this.#waiting.filter(is("paragraph"));
    const earlier = this.#waiting.some(is("heading")) ? step : this.steps.at(-1) ?? step;
    for (const paragraph of paragraphs.filter((each) => !blocks.includes(each))) {
      (paragraph === paragraphs.at(-1) ? step : earlier).notes.push(paragraph);
    }
    step.blocks.push(...blocks);
    [this.#waiting, this.#votedOn] = [[], undefined];
  }
}
