// Where the presentation is, and how it moves. The place is kept in the address as ?present=STEP or ?present=STEP.BEAT.
import type { Beats, Block } from "./blocks";
import type { Stage } from "./stage";
import type { Step } from "./steps";

export class Deck {
  index = 0;
  beat = 0;
  onChange = (): void => {};

  /** Moves wait for each other, because a chart's beats aren't known until it is drawn. */
  #moves = Promise.resolve();

  constructor(readonly steps: Step<Block>[], private readonly stage: Stage) {}

  get step(): Step<Block> {
    return this.steps[this.index]!;
  }

  get beatCount(): number {
    return this.#beats?.count ?? 1;
  }

  get #beats(): Beats | undefined {
    return this.step.blocks.at(-1)!.beats?.();
  }

  openAddress(): void {
    const [step, beat] = (new URLSearchParams(location.search).get("present") ?? "").split(".");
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
      if (beat >= 0 && beat < this.beatCount) this.#showBeat(beat);
      else if (this.steps[this.index + direction]) await this.#show(this.index + direction, direction > 0 ? 0 : Infinity);
    });
  }

  /** Turns to another step, whatever is left of this one. */
  skip(direction: 1 | -1): void {
    this.#enqueue(() => this.#show(this.index + direction, 0));
  }

  /** Takes in a cell's new outputs. After the host's own run, it turns to the result if that is on the next step. */
  showResult(cell: Element, isRequested: boolean): void {
    this.#enqueue(async () => {
      const isOwn = (block: Block | undefined, ...kinds: string[]): boolean =>
        block?.owner === cell && kinds.includes(block.kind);
      if (!this.step.blocks.some(({ owner }) => owner === cell)) return;
      const turns = isRequested && !cell.querySelector(".error") && isOwn(this.step.blocks.at(-1), "code", "folded")
        && isOwn(this.steps[this.index + 1]?.blocks[0], "figure", "output");
      await this.#show(turns ? this.index + 1 : this.index, turns ? 0 : this.beat, { runs: false });
      if (!turns) cell.querySelector(":scope > .outputs:not(.offstage)")?.scrollIntoView({ block: "nearest" });
    });
  }

  #enqueue(move: () => Promise<void>): void {
    this.#moves = this.#moves.then(move).catch(reportError);
  }

  async #show(index: number, beat: number, { runs = true } = {}): Promise<void> {
    this.index = Math.max(0, Math.min(index, this.steps.length - 1));
    if (runs) this.#runStaleCells();
    // Before anything is drawn, because a poll may still show its answer from a later step.
    const drawn = this.stage.show(this.step);
    this.#beats?.show(0);
    await drawn;
    this.#showBeat(Math.max(0, Math.min(beat, this.beatCount - 1)));
  }

  #showBeat(beat: number): void {
    this.beat = beat;
    this.#beats?.show(beat);
    this.stage.fit(this.step);
    this.stage.article.scrollTop = 0;
    history.replaceState(null, "", `?present=${this.index + 1}${beat > 0 ? `.${beat}` : ""}`);
    document.documentElement.dataset.step = `${this.index + 1}.${beat}`;
    this.onChange();
  }

  /** The book's results show at once. Only one that an edit has made stale needs the engine. */
  #runStaleCells(): void {
    for (const { kind, owner } of this.step.blocks) {
      if (kind !== "figure" && kind !== "output") continue;
      if (owner.matches(".stale")) owner.querySelector<HTMLElement>(".run:not(.stop)")?.click();
    }
  }
}
