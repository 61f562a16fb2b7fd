// Keeps what the reader has recently deleted, reset or typed over, so that each of those actions can be undone.
import { withRevived } from "../../review/schedule";
import { mergePicks } from "./answers";
import { type Backup, backupContent, contentOf } from "./backup";
import type { Entry } from "./dated-pages";
import { type CellWork, compact, merge } from "./model";
import type { RecordType } from "./records";
import { list, number, object, text, versioned } from "./shape";
import type { Store } from "./store";
import { sizeMissing } from "./typing-over";

const VERSION = 1;
export const MAX_DISCARDED = 20;
export const MAX_TYPED_OVER_PER_CELL = 3;

/** Each list has its own limit, so typing never pushes out what a button discarded. */
const LISTS = ["discarded", "typed-over"] as const;
type List = typeof LISTS[number];

/** One action, with only the work that it removed. */
export interface Discarded {
  /** What the reader did, such as "Reset this page". */
  action: string;
  /** The title of the page on which they did it. */
  title: string;
  atMs: number;
  lost: Backup;
}

const entry = object<Discarded>({ action: text, title: text, atMs: number, lost: backupContent });

const record: RecordType<Discarded[]> = {
  parse: (value, path) => versioned(VERSION, object({ entries: list(entry) }))(value, path).entries,
  serialize: (entries) => entries.length > 0 ? { version: VERSION, entries } : undefined,
  isDisposable: true,
};

/** Newest first. */
export function discardedIn(store: Store): Discarded[] {
  return LISTS.flatMap((name) => read(store, name)).sort((a, b) => b.atMs - a.atMs);
}

/** Makes a change to the store, and keeps what it removed. Returns undefined if that was nothing. */
export function discard(store: Store, about: Omit<Discarded, "lost">, change: () => void): Discarded | undefined {
  const before = contentOf(store);
  change();
  const lost = lostSince(before, store);
  if (!Object.values(lost).flat().some(Boolean)) return undefined;
  save(store, "discarded", [{ ...about, lost }, ...read(store, "discarded")]);
  return read(store, "discarded")[0];
}

/** Keeps a version of a cell that the reader has typed over. If the cell has too many, the least different one goes. */
export function keepTypedOver(store: Store, about: Omit<Discarded, "lost">, version: Entry): void {
  const { code, base } = version.work.edit!;
  const entries = read(store, "typed-over");
  const earlier = entries.filter((other) => codeIn(other, version) !== undefined);
  if (earlier.some((other) => codeIn(other, version) === code)) return;
  const worthOf = (other: Discarded): number => sizeMissing(codeIn(other, version)!, code, base?.code ?? "");
  const dropped = earlier.sort((a, b) => worthOf(b) - worthOf(a)).slice(MAX_TYPED_OVER_PER_CELL - 1);
  const kept = entries.filter((other) => !dropped.includes(other));
  save(store, "typed-over", [{ ...about, lost: { cells: [version], solved: [] } }, ...kept]);
}

/** Forgets typed-over code that is in its cell again, as after Ctrl+Z. */
export function forgetTypedOver(store: Store, place: Omit<Entry, "work">, code: string): void {
  remove(store, "typed-over", (other) => codeIn(other, place) === code);
}

/** The edit that an action removed from a cell. */
export function codeIn({ lost }: Discarded, { page, cell }: Omit<Entry, "work">): string | undefined {
  return lost.cells.find((other) => other.page === page && other.cell === cell)?.work.edit?.code;
}

/** Brings the work back, unless that has been done. Code that the reader has written since stays next to it. */
export function undo(store: Store, discarded: Discarded): void {
  // This comes first, because it makes room for the work.
  const wasListed = LISTS.some((name) => remove(store, name, (other) => isSame(other, discarded)));
  if (!wasListed) return;

  const { cells, answers = [], reviews = [], solved, missions = [], rounds = [], bookmark } = discarded.lost;
  for (const { page, cell, work } of cells) {
    store.update(page, cell, (current) => merge(work, current, "replaced"));
  }
  for (const answer of answers) {
    store.savePicks(answer.page, answer, mergePicks(answer.picks, store.picks(answer.page, answer)));
  }
  for (const { page, schedule } of reviews) {
    store.saveSchedule(page, withRevived(store.schedule(page) ?? schedule, schedule));
  }
  store.markSolved(solved);
  store.missions.add(missions);
  store.rounds.add(rounds);
  if (bookmark) store.bookmark = bookmark;
}

function read(store: Store, name: List): Discarded[] {
  return store.records.get(`${name} ${store.root}`, record) ?? [];
}

function save(store: Store, name: List, entries: Discarded[]): void {
  store.records.set(`${name} ${store.root}`, record, entries.slice(0, MAX_DISCARDED));
  store.notify();
}

/** Says whether any entry matched. */
function remove(store: Store, name: List, matches: (entry: Discarded) => boolean): boolean {
  const entries = read(store, name);
  if (!entries.some(matches)) return false;
  save(store, name, entries.filter((other) => !matches(other)));
  return true;
}

function lostSince(before: Backup, store: Store): Backup {
  const cells = before.cells.map(({ page, cell, work }) =>
    ({ page, cell, work: lostIn(work, store.cell(page, cell)) }));
  return {
    cells: cells.filter(({ work }) => Object.keys(work).length > 0),
    answers: before.answers!.filter((answer) => !isSame(answer.picks, store.picks(answer.page, answer))),
    reviews: before.reviews!.filter(({ page, schedule }) => !isSame(schedule, store.schedule(page))),
    solved: before.solved.filter((id) => !store.solved.includes(id)),
    missions: before.missions!.filter((id) => !store.missions.solved.includes(id)),
    rounds: before.rounds!.filter((tick) => !store.rounds.featsIn(tick).includes(tick.feat)),
    bookmark: isSame(before.bookmark, store.bookmark) ? undefined : before.bookmark,
  };
}

function lostIn(before: CellWork, after: CellWork): CellWork {
  const isKept = (code: string | undefined): boolean =>
    [after.edit, ...after.alternatives ?? []].some((version) => version?.code === code);
  const lost = compact({
    edit: isKept(before.edit?.code) ? undefined : before.edit,
    alternatives: before.alternatives?.filter(({ code }) => !isKept(code)),
    guess: before.guess === after.guess ? undefined : before.guess,
    otherGuesses: before.otherGuesses?.filter((guess) => !after.otherGuesses?.includes(guess)),
  });
  // An added cell's code can't be shown without its position.
  return Object.keys(lost).length > 0 ? compact({ ...lost, position: before.position }) : {};
}

const isSame = (first: unknown, second: unknown): boolean => JSON.stringify(first) === JSON.stringify(second);
