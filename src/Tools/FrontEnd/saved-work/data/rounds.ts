// The rounds that the reader has won or fixed. They have their own record, which older editions leave alone.
import { type Feat, FEATS } from "../../shared/controls/feats";
import { cellKey } from "./model";
import type { RecordStore, RecordType } from "./records";
import { list, number, object, oneOf, text, versioned } from "./shape";

const VERSION = 1;

export interface Round {
  page: string;
  cell: string;
  /** Its position among the cell's panels of controls. */
  panel: number;
}

export interface RoundTick extends Round {
  feat: Feat;
}

export const roundTicks = list(object<RoundTick>({ page: text, cell: cellKey, panel: number, feat: oneOf(...FEATS) }));

const record: RecordType<RoundTick[]> = {
  parse: (value, path) => versioned(VERSION, object({ ticks: roundTicks }))(value, path).ticks,
  serialize: (ticks) => ticks.length > 0 ? { version: VERSION, ticks } : undefined,
  merge: union,
};

export class Rounds {
  readonly #store: RecordStore;

  constructor(store: RecordStore) {
    this.#store = store;
  }

  /** Includes those of rounds that this edition doesn't have. */
  get ticks(): RoundTick[] {
    return this.#store.records.get(this.#key, record) ?? [];
  }

  featsIn(round: Round): Feat[] {
    return this.ticks.filter((tick) => isSameRound(tick, round)).map(({ feat }) => feat);
  }

  /** Returns how many of the ticks were new. */
  add(ticks: readonly RoundTick[]): number {
    const before = this.ticks;
    const after = union(before, ticks);
    if (after.length > before.length) this.#save(after);
    return after.length - before.length;
  }

  resetPage(page: string): void {
    this.#save(this.ticks.filter((tick) => tick.page !== page));
  }

  reset(): void {
    this.#save([]);
  }

  get #key(): string {
    return `rounds ${this.#store.root}`;
  }

  #save(ticks: RoundTick[]): void {
    this.#store.records.set(this.#key, record, ticks);
    this.#store.notify();
  }
}

const isSameRound = (a: Round, b: Round): boolean => a.page === b.page && a.cell === b.cell && a.panel === b.panel;

function union(first: readonly RoundTick[], second: readonly RoundTick[]): RoundTick[] {
  const keyOf = ({ page, cell, panel, feat }: RoundTick): string => JSON.stringify([page, cell, panel, feat]);
  return [...new Map([...first, ...second].map((tick) => [keyOf(tick), tick])).values()];
}
