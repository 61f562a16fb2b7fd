// Where the presentation is, and how it moves. The place is kept in the address as ?present=STEP or ?present=STEP.BEAT.
import type { Memory } from "./memory";
import type { Beats, Block } from "./model";
import type { Stage } from "./stage";
import { endOf, isResult, type Step } from "./steps";

function endingOf({ blocks, ending }: Step<Block>): Block[] {
  const hasAnswer = ending.some(({ kind }) => kind === "answer");
  return endOf(blocks, ending).flatMap((block) => hasAnswer && block.withAnswer ? block.withAnswer() : [block]);
}

export class Deck {
  index = 0;
  beat = 0;
  onChange = (): void => {};

  /** Moves wait for each other, because a chart's beats aren't known until it is drawn. */
  #moves = Promise.resolve();

  constructor(readonly steps: Step<Block>[], private readonly stage: Stage, private readonly memory: Memory) {}

  get step(): Step<Block> {
    return this.steps[this.index]!;
  }

  get beatCount(): number {
    return (this.#beats?.count ?? 1) + (this.step.ending.length > 0 ? 1 : 0);
  }

  get isAtEnding(): boolean {
    return this.step.ending.length > 0 && this.beat === this.beatCount - 1;
  }

  get #beats(): Beats | undefined {
    return this.step.blocks.at(-1)!.beats?.();
  }

  /** Opens the place in the address, or else the one where this tab left off. */
  resume(): void {
    const [step, beat] = (new URLSearchParams(location.search).get("present") || this.memory.place).split(".");
    this.goTo((Number.parseInt(step ?? "") || 1) - 1, Number.parseInt(beat ?? "") || 0);
  }

  goTo(index: number, beat = 0): void {
    this.#enqueue(() => this.#show(index, beat));
  }

  /** Scrolls if the step is too tall, then goes through its beats, and then turns to the next step. */
  move(direction: 1 | -1): void {
    this.#enqueue(async () => {
      if (this.stage.scroll(direction)) return;
      const beat = this.beat + direction;
      if (beat >= 0 && beat < this.beatCount) return this.#showBeat(beat);
      if (!this.steps[this.index + direction]) return;
      await this.#show(this.index + direction, direction > 0 ? 0 : Infinity);
      // Long code is entered at its end, which keeps it one press from its picture.
      const { article } = this.stage;
      const hasCode = this.step.blocks.some(({ kind }) => kind === "code");
      if (direction < 0 && hasCode) article.scrollTop = article.scrollHeight;
    });
  }

  /** Leaves out the rest of a diagram or vote, but not the answer or explanation that follows it on the same step. */
  skip(direction: 1 | -1): void {
    this.#enqueue(async () => {
      const answer = this.step.ending.length > 0 ? this.beatCount - 1 : this.#beats?.answer ?? 0;
      if (direction > 0 && this.beat < answer) this.#showBeat(answer);
      else if (this.steps[this.index + direction]) await this.#show(this.index + direction, 0);
    });
  }

  /** Takes in a cell's new outputs. After the host's own run, it turns to the result, wherever that is. */
  showResult(cell: Element, isRequested: boolean): void {
    this.#enqueue(async () => {
      const owns = ({ owner }: Block): boolean => owner === cell;
      if (!this.step.blocks.some(owns)) return;
      const hasFailed = cell.querySelector(":scope > .outputs > .error") !== null;
      const turns = isRequested && !hasFailed && !this.step.blocks.some((block) => owns(block) && isResult(block));
      const index = turns ? this.#resultOf(cell) : undefined;
      await this.#show(index ?? this.index, index === undefined ? this.beat : 0, cell);
      if (index === undefined) cell.querySelector(":scope > .outputs:not(.offstage)")?.scrollIntoView({ block: "nearest" });
    });
  }

  /** The step with a cell's output. For a cell without any, it is the first stale result after it. */
  #resultOf(cell: Element): number | undefined {
    const find = (matches: (owner: Element) => boolean): number => {
      const hasResult = this.steps.map(({ blocks }) => blocks.some((block) => isResult(block) && matches(block.owner)));
      // "Change one thing" may show a result for a second time, which saves going back.
      const isRepeated = hasResult[this.index + 1] && hasResult.indexOf(true) < this.index;
      return isRepeated ? this.index + 1 : hasResult.indexOf(true);
    };
    const isDesignOfNext = this.steps[this.index + 1]?.blocks.some(({ design }) => design?.owner === cell);
    if (isDesignOfNext) return this.index + 1;
    const own = find((owner) => owner === cell);
    if (own >= 0) return own;
    const isExercise = this.step.blocks.some(({ kind }) => kind === "exercise");
    if (isExercise || cell.querySelector(":scope > .outputs > *")) return undefined;
    const stale = find((owner) =>
      owner.matches(".stale") && cell.compareDocumentPosition(owner) === Node.DOCUMENT_POSITION_FOLLOWING);
    const isBehindVote = this.steps.slice(this.index + 1, stale).some(({ blocks }) => blocks.at(-1)!.kind === "poll");
    return stale < 0 || isBehindVote ? undefined : stale;
  }

  #enqueue(move: () => Promise<void>): void {
    this.#moves = this.#moves.then(move).catch(reportError);
  }

  /** @param hasRun A cell that has just run, and must not run again if it is still stale. */
  async #show(index: number, beat: number, hasRun?: Element): Promise<void> {
    const isNew = index !== this.index;
    this.index = Math.max(0, Math.min(index, this.steps.length - 1));
    if (isNew || !hasRun) this.#runStaleCells(hasRun);
    // Before anything is drawn, because a poll may still show its answer from a later step.
    this.stage.reveal(this.step.blocks);
    this.#beats?.show(0);
    await this.stage.draw();
    this.#showBeat(Math.max(0, Math.min(beat, this.beatCount - 1)));
  }

  #showBeat(beat: number): void {
    this.beat = beat;
    const { step, isAtEnding } = this;
    const blocks = beat >= (this.#beats?.aloneFrom ?? Infinity) ? step.blocks.slice(-1) : step.blocks;
    this.stage.reveal(isAtEnding ? endingOf(step) : blocks);
    this.#beats?.show(isAtEnding ? 0 : beat);
    if (isAtEnding) for (const block of step.ending) block.beats?.()?.show(0);
    this.stage.fit();
    this.stage.article.scrollTop = 0;
    this.memory.place = `${this.index + 1}${beat > 0 ? `.${beat}` : ""}`;
    history.replaceState(null, "", `?present=${this.memory.place}`);
    document.documentElement.dataset.step = `${this.index + 1}.${beat}`;
    this.onChange();
  }

  /** The book's results show at once. Only one that an edit has made stale needs the engine. */
  #runStaleCells(except: Element | undefined): void {
    for (const { owner } of this.step.blocks.filter(isResult)) {
      if (owner !== except && owner.matches(".stale")) owner.querySelector<HTMLElement>(".run:not(.stop)")?.click();
    }
  }
}
