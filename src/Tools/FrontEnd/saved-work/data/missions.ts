// The playground missions that the reader has solved. Other bundles use `window.book.work.store.missions`, so they
// need none of this code: read `solved`, call `add([id])`, and follow imports and other tabs with `store.onChange`.
import type { RecordStore, RecordType } from "./records";
import { check, list, object, versioned } from "./shape";

const VERSION = 1;

export const missionIds =
  list(check<string>("a mission's ID", (value) => typeof value === "string" && /^.{1,200}$/.test(value)));

const record: RecordType<string[]> = {
  parse: (value, path) => versioned(VERSION, object({ solved: missionIds }))(value, path).solved,
  serialize: (solved) => solved.length > 0 ? { version: VERSION, solved } : undefined,
  merge: (waiting, stored) => [...new Set([...waiting, ...stored])].sort(),
};

export class Missions {
  readonly #store: RecordStore;

  constructor(store: RecordStore) {
    this.#store = store;
  }

  /** The IDs of the solved missions, including any that this edition doesn't have. */
  get solved(): string[] {
    return this.#store.records.get(this.#key, record) ?? [];
  }

  /** Marks missions as solved, and returns how many of them weren't yet. */
  add(ids: readonly string[]): number {
    const { solved } = this;
    const added = [...new Set(ids)].filter((id) => !solved.includes(id));
    if (added.length > 0) this.#save([...solved, ...added].sort());
    return added.length;
  }

  reset(): void {
    this.#save([]);
  }

  get #key(): string {
    return `missions ${this.#store.root}`;
  }

  #save(solved: string[]): void {
    this.#store.records.set(this.#key, record, solved);
    this.#store.notify();
  }
}
