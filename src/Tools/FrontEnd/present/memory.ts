// Keeps a chapter's place, votes, timers and edits for as long as the tab is open. They are no part of saved work.
import {
  entries, list, NewerVersionError, number, object, optional, parseJson, text, versioned,
} from "../saved-work/data/shape";

export interface Stopwatch {
  /** The time that it had counted when it was last started or stopped. */
  elapsedMs: number;
  /** When that was, if it's running. */
  startedAt: number | undefined;
}

const VERSION = 1;
const stopwatch = object<Stopwatch>({ elapsedMs: number, startedAt: optional(number) });
const parser = versioned(VERSION, object({
  place: text,
  votes: entries(list(text)),
  timers: optional(entries(stopwatch)),
  records: optional(entries((record) => record)),
}));

export class Memory {
  readonly #key: string;
  #place = "";
  #votes = new Map<string, string[]>();
  #timers = new Map<string, Stopwatch>();
  #records = new Map<string, unknown>();
  #isNewer = false;

  /** @param storage A function, because a browser that keeps nothing throws as soon as it is asked for its storage. */
  constructor(private readonly storage: () => Pick<Storage, "getItem" | "setItem">, page: string) {
    this.#key = `present ${page}`;
    try {
      const { place, votes, timers, records } = parseJson(storage().getItem(this.#key) ?? "", parser);
      this.#place = place;
      this.#votes = new Map(votes);
      this.#timers = new Map(timers);
      this.#records = new Map(records);
    } catch (error) {
      this.#isNewer = error instanceof NewerVersionError;
    }
  }

  /** "STEP" or "STEP.BEAT", or an empty string before the first visit. */
  get place(): string {
    return this.#place;
  }

  set place(place: string) {
    this.#place = place;
    this.#save();
  }

  /** The store's records of edited and discarded code, by key. Each has its own version. */
  get records(): Map<string, unknown> {
    return this.#records;
  }

  set records(records: Map<string, unknown>) {
    this.#records = records;
    this.#save();
  }

  votesOn(poll: string): string[] {
    return this.#votes.get(poll) ?? [];
  }

  saveVotes(poll: string, typed: string[]): void {
    this.#votes.set(poll, typed);
    this.#save();
  }

  timerOf(task: string): Stopwatch {
    return this.#timers.get(task) ?? { elapsedMs: 0, startedAt: undefined };
  }

  saveTimer(task: string, timer: Stopwatch): void {
    this.#timers.set(task, timer);
    this.#save();
  }

  clear(): void {
    this.#timers.clear();
    this.#votes.clear();
    this.place = "";
  }

  #save(): void {
    if (this.#isNewer) return;
    const record = {
      version: VERSION,
      place: this.#place,
      votes: Object.fromEntries(this.#votes),
      timers: Object.fromEntries(this.#timers),
      records: Object.fromEntries(this.#records),
    };
    try {
      this.storage().setItem(this.#key, JSON.stringify(record));
    } catch { /* The address still has the place. */ }
  }
}
