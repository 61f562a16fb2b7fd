// The reader's saved work. Each cell has its own key, so tabs that work on different cells never write the same one.
import { type CellSymbols, CONTRACT_VERSION, type Declaration } from "../../contract";
import type { Provenance } from "../../live/notebook";
import type { Schedule } from "../../review/schedule";
import { type Answer, answerRecord, type QuestionId } from "./answers";
import { Missions } from "./missions";
import { cellWork, type CellWork, compact, merge } from "./model";
import { type Backend, Records, type RecordStore, type RecordType } from "./records";
import { scheduleRecord } from "./reviews";
import { Rounds } from "./rounds";
import { boolean, check, list, object, oneOf, optional, parseJson, type Parser, text, versioned } from "./shape";

const VERSION = 1;
const PROGRESS_VERSION = 1;
const WORK = "work ";
const ANSWER = "answer ";
const REVIEW = "review ";
const RESULT = "result ";
const BOOKMARK = "bookmark ";
const PROGRESS = "progress ";
const SHARED_PROGRESS = "progress";

/** The outputs of an exercise's last run. They are HTML, so they never leave this browser. */
export interface SavedResult {
  html: string[];
  provenance: Provenance;
  /** What was known about the cells above it, without which it would look out of date. */
  inputs: Provenance[];
}

/** Where the reader left off. */
export interface Bookmark {
  page: string;
  anchor: string;
  section: string;
  /** The reader has reached the end of the core path. Earlier releases didn't record it, and ignore it. */
  isPastCore?: boolean;
}

/** A page's URL relative to the book. It can't contain a space, which separates the parts of a key. */
export const pagePath = check<string>("a page's path within the book",
  (value) => typeof value === "string" && /^[^\s/]\S{0,500}$/.test(value) && !value.split("/").includes(".."));
export const bookmark = object<Bookmark>({
  page: pagePath,
  anchor: text,
  section: text,
  isPastCore: optional(boolean),
});

const names = list(text);
const declaration = object<Declaration>({
  name: text, kind: oneOf("variable", "function", "type"), hasState: boolean, uses: names, hasSideEffects: boolean,
});
const symbols = object<CellSymbols>({
  fingerprint: optional(text),
  declares: list(declaration), uses: names, usings: names,
  isGlobal: boolean, usesEverything: boolean, hasSideEffects: boolean,
});
const provenance = object<Provenance>({ signature: text, hash: text, symbols, mutates: names });

const cellRecord: RecordType<CellWork> = {
  parse: versioned(VERSION, cellWork),
  serialize: (work) => Object.keys(compact(work)).length > 0 ? { version: VERSION, ...compact(work) } : undefined,
  merge: (waiting, stored) => merge(waiting, stored, "tab"),
};

const solvedList = object({ solved: names });

// An empty list is stored too, because a book without this record falls back on the shared progress.
const progressRecord: RecordType<string[]> = {
  parse: (value, path) => versioned(VERSION, solvedList)(value, path).solved,
  serialize: (solved) => ({ version: VERSION, solved }),
  merge: union,
};

// Releases up to a566b0b keep one progress file for the whole origin, as a JSON string. It is only read, because other
// copies still need it. Anything else under so common a key may be another site's, so it isn't reported as damaged.
const sharedProgressRecord: RecordType<string[]> = {
  parse: (value, path) => parseJson(text(value, path), versioned(PROGRESS_VERSION, solvedList)).solved,
  serialize: () => undefined,
  isDisposable: true,
};

const resultRecord = disposable(CONTRACT_VERSION,
  object<SavedResult>({ html: names, provenance, inputs: list(provenance) }));
const findingsRecord = disposable(CONTRACT_VERSION, object({ findings: list(provenance) }));
const bookmarkRecord = disposable(VERSION, bookmark);

export class Store implements RecordStore {
  readonly records: Records;
  readonly missions = new Missions(this);
  readonly rounds = new Rounds(this);
  readonly #listeners: (() => void)[] = [];
  #isNotifying = false;

  /** @param root The URL path of the book's folder. Several books can share an origin. */
  constructor(backend: Backend | undefined, readonly root: string) {
    this.records = new Records(backend, RESULT);
  }

  /** Calls the listener once after each batch of changes. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  notify(): void {
    if (this.#isNotifying) return;
    this.#isNotifying = true;
    queueMicrotask(() => {
      this.#isNotifying = false;
      for (const listener of this.#listeners) listener();
    });
  }

  cell(page: string, key: string): CellWork {
    return this.records.get(this.keyOf(page, key), cellRecord) ?? {};
  }

  update(page: string, key: string, change: (work: CellWork) => CellWork): void {
    this.#set(this.keyOf(page, key), cellRecord, change(this.cell(page, key)));
  }

  keyOf(page: string, key: string): string {
    return `${WORK}${this.root}${page} ${key}`;
  }

  /** The work on one page, by cell key. */
  cells(page: string): Map<string, CellWork> {
    const prefix = this.keyOf(page, "");
    const keys = this.records.keys(prefix).map((key) => key.slice(prefix.length));
    const cells = keys.map((key) => [key, this.cell(page, key)] as const);
    return new Map(cells.filter(([, work]) => Object.keys(work).length > 0));
  }

  /** The pages that have saved work. */
  get pages(): string[] {
    const pagesWith = (kind: string): string[] =>
      this.#ownKeys(kind).map((key) => key.slice((kind + this.root).length).split(" ")[0]!);
    return [...new Set([WORK, ANSWER, REVIEW].flatMap(pagesWith))];
  }

  /** The options of a multiple-choice question that the reader has tried. */
  picks(page: string, question: QuestionId): number[] {
    return this.records.get(this.#answerKey(page, question), answerRecord) ?? [];
  }

  savePicks(page: string, question: QuestionId, picks: number[]): void {
    this.#set(this.#answerKey(page, question), answerRecord, picks);
  }

  /** The answers on one page, including those to questions that have changed since. */
  answers(page: string): Answer[] {
    const prefix = `${ANSWER}${this.root}${page} `;
    return this.records.keys(prefix).map((name) => {
      const split = name.lastIndexOf(" ");
      const question = { key: name.slice(prefix.length, split), revision: name.slice(split + 1) };
      return { ...question, picks: this.picks(page, question) };
    }).filter(({ picks }) => picks.length > 0);
  }

  /** When a chapter's questions are due for review. Undefined if it has never been added. */
  schedule(page: string): Schedule | undefined {
    return this.records.get(REVIEW + this.root + page, scheduleRecord);
  }

  saveSchedule(page: string, schedule: Schedule | undefined): void {
    this.#set(REVIEW + this.root + page, scheduleRecord, schedule);
  }

  /** Adds a first schedule that the reader didn't ask for, so a full or damaged storage causes no warning. */
  addScheduleIfRoom(page: string, schedule: Schedule): void {
    this.records.addIfRoom(REVIEW + this.root + page, scheduleRecord, schedule);
  }

  resetPage(page: string): void {
    this.saveSchedule(page, undefined);
    for (const key of this.cells(page).keys()) this.update(page, key, () => ({}));
    for (const answer of this.answers(page)) this.savePicks(page, answer, []);
    this.rounds.resetPage(page);
    this.#removeResults(`${page} `);
  }

  /** The IDs of the solved exercises. */
  get solved(): string[] {
    const key = PROGRESS + this.root;
    return this.records.get(key, progressRecord) ?? (this.records.raw(key) === null ? this.#sharedProgress : []);
  }

  markSolved(ids: readonly string[]): void {
    if (ids.length > 0) this.#set(PROGRESS + this.root, progressRecord, union(this.solved, ids));
  }

  resetProgress(): void {
    this.#removeResults("");
    this.missions.reset();
    this.rounds.reset();
    this.#set(PROGRESS + this.root, progressRecord, []);
  }

  /**
   * Gives this book its own progress. The shared list doesn't say where an exercise was solved, so a book starts with
   * all of it. A later addition counts only if this book has its verdict, as when a tab still runs release a566b0b.
   */
  migrateProgress(): void {
    const { solved, records } = this;
    records.addIfRoom(PROGRESS + this.root, progressRecord, solved);
    const hasVerdict = (id: string): boolean =>
      this.#ownKeys(RESULT).some((key) => records.raw(key)?.includes(`✔ Solved</strong>: ${id} `));
    this.markSolved(this.#sharedProgress.filter((id) => !solved.includes(id) && hasVerdict(id)));
  }

  result(page: string, key: string): SavedResult | undefined {
    return this.records.get(`${RESULT}${this.root}${page} ${key}`, resultRecord);
  }

  saveResult(page: string, key: string, result: SavedResult): void {
    this.#set(`${RESULT}${this.root}${page} ${key}`, resultRecord, result);
  }

  /** What the engine last found out about a page's edited cells, and those that depend on them. */
  findings(page: string): Provenance[] {
    return this.records.get(this.findingsKeyOf(page), findingsRecord)?.findings ?? [];
  }

  saveFindings(page: string, findings: Provenance[]): void {
    this.#set(this.findingsKeyOf(page), findingsRecord, findings.length > 0 ? { findings } : undefined);
  }

  /** It's among the results, so that it's evicted and reset with them. No cell's key has a space. */
  findingsKeyOf(page: string): string {
    return `${RESULT}${this.root}${page} all cells`;
  }

  get bookmark(): Bookmark | undefined {
    return this.records.get(BOOKMARK + this.root, bookmarkRecord);
  }

  set bookmark(value: Bookmark | undefined) {
    this.#set(BOOKMARK + this.root, bookmarkRecord, value);
  }

  get #sharedProgress(): string[] {
    return this.records.get(SHARED_PROGRESS, sharedProgressRecord) ?? [];
  }

  #answerKey(page: string, { key, revision }: QuestionId): string {
    return `${ANSWER}${this.root}${page} ${key} ${revision}`;
  }

  /** Leaves out the keys of copies in this book's subfolders, which are known by their progress or bookmark. */
  #ownKeys(kind: string, prefix = ""): string[] {
    const nested = [PROGRESS, BOOKMARK]
      .flatMap((marker) => this.records.keys(marker + this.root).map((key) => key.slice(marker.length)))
      .filter((root) => root !== this.root);
    const isNested = (key: string): boolean => nested.some((root) => key.startsWith(kind + root));
    return this.records.keys(kind + this.root + prefix).filter((key) => !isNested(key));
  }

  #removeResults(prefix: string): void {
    for (const key of this.#ownKeys(RESULT, prefix)) this.records.remove(key);
    this.notify();
  }

  #set<Value>(key: string, type: RecordType<Value>, value: Value | undefined): void {
    this.records.set(key, type, value);
    this.notify();
  }
}

/** The text of the engine's progress file. */
export function progressFile(solved: readonly string[]): string {
  return JSON.stringify({ version: PROGRESS_VERSION, solved });
}

function union(first: readonly string[], second: readonly string[]): string[] {
  return [...new Set([...first, ...second])].sort();
}

function disposable<Value extends object>(version: number, parser: Parser<Value>): RecordType<Value> {
  return { parse: versioned(version, parser), serialize: (value) => ({ version, ...value }), isDisposable: true };
}
