// Exports all of the reader's work as one JSON file, and merges such a file back in.
import { mergeSchedules, type Schedule } from "../../review/schedule";
import { type Answer, mergePicks, picks, revision } from "./answers";
import { currentEntry, currentPage, type Entry } from "./dated-pages";
import { migrateBook } from "./migration";
import { missionIds } from "./missions";
import { cellKey, cellWork, compact, merge } from "./model";
import { schedule } from "./reviews";
import { type RoundTick, roundTicks } from "./rounds";
import { list, NewerVersionError, object, optional, parseJson, ShapeError, text, versioned } from "./shape";
import { type Bookmark, bookmark, pagePath, type Store } from "./store";

const FORMAT = "distributed-systems-fundamentals-work";
const VERSION = 1;

/** About four times what a browser's local storage holds, which leaves room for indentation. */
export const MAX_BACKUP_BYTES = 20_000_000;
const MAX_CELLS = 5000;

interface AnswerEntry extends Answer {
  page: string;
}

interface ReviewEntry {
  page: string;
  schedule: Schedule;
}

export interface Backup {
  solved: string[];
  cells: Entry[];
  bookmark?: Bookmark;
  // Releases up to a566b0b neither write nor read the rest.
  answers?: AnswerEntry[];
  missions?: string[];
  reviews?: ReviewEntry[];
  /** Releases up to 30c6a4aa neither write nor read it. */
  rounds?: RoundTick[];
}

/** How much of a file was new. */
export interface Imported {
  cells: number;
  solved: number;
  missions: number;
  /** Ticks for winning or fixing a round. */
  rounds: number;
  /** Chapters whose review schedule changed. */
  reviews: number;
  /** What happened to the reader's place, if the file has another one. */
  place?: "moved" | "kept";
}

/** The file can't be imported. The message is for the reader. */
export class ImportError extends Error {}

export const backupContent = object<Backup>({
  solved: list(text),
  cells: list(object<Entry>({ page: pagePath, cell: cellKey, work: cellWork })),
  answers: optional(list(object<AnswerEntry>({ page: pagePath, key: cellKey, revision, picks }))),
  missions: optional(missionIds),
  reviews: optional(list(object<ReviewEntry>({ page: pagePath, schedule }))),
  rounds: optional(roundTicks),
  bookmark: optional(bookmark),
});
const backup = versioned(VERSION, backupContent);

export function contentOf(store: Store): Backup {
  const cells = store.pages.flatMap((page) => [...store.cells(page)].map(([cell, work]) => ({ page, cell, work })));
  const answers = store.pages.flatMap((page) => store.answers(page).map((answer) => ({ page, ...answer })));
  const reviews = store.pages.map((page) => ({ page, schedule: store.schedule(page) }))
    .filter((entry): entry is ReviewEntry => entry.schedule !== undefined);
  const { solved, missions, rounds, bookmark } = store;
  return { solved, cells, answers, missions: missions.solved, reviews, rounds: rounds.ticks, bookmark };
}

export function exportWork(store: Store): string {
  migrateBook(store);
  const content = contentOf(store);
  // For recovery by hand. An import ignores it.
  const unreadable = [...store.records.unreadable.keys()].map((key) => ({ key, text: store.records.raw(key) }));
  return `${JSON.stringify({ format: FORMAT, version: VERSION, ...content, unreadable }, null, 1)}\n`;
}

/**
 * Merges a file into the store, or throws an ImportError and changes nothing.
 * @param moveTo Makes the file's place the reader's.
 */
export async function importWork(
  store: Store,
  file: Blob,
  moveTo = (place: Bookmark): void => { store.bookmark = place; },
): Promise<Imported> {
  const content = withCurrentPages(await read(file));
  migrateBook(store);
  const hasWorkedAtPlace = store.pages.some((page) => page === store.bookmark?.page);
  let cells = importAnswers(store, content.answers ?? []);
  for (const { page, cell, work: theirs } of content.cells) {
    const mine = store.cell(page, cell);
    const merged = merge(mine, theirs, "import");
    if (JSON.stringify(cellWork(merged, "")) === JSON.stringify(compact(mine))) continue;
    store.update(page, cell, () => merged);
    cells++;
  }
  const known = new Set(store.solved);
  const solved = [...new Set(content.solved)].filter((id) => !known.has(id));
  store.markSolved(solved);
  const missions = store.missions.add(content.missions ?? []);
  const rounds = store.rounds.add(content.rounds ?? []);
  const reviews = importReviews(store, content.reviews ?? []);
  const imported = { cells, solved: solved.length, missions, rounds, reviews };
  if (!content.bookmark || JSON.stringify(content.bookmark) === JSON.stringify(store.bookmark)) return imported;
  // A place has no date, but a file that adds nothing to the work in this browser is an older copy of it.
  const isOlder = hasWorkedAtPlace && !Object.values(imported).some(Boolean);
  if (isOlder) return { ...imported, place: "kept" };
  moveTo(content.bookmark);
  return { ...imported, place: "moved" };
}

function withCurrentPages(content: Backup): Backup {
  const answers = content.answers?.map((answer) => ({ ...answer, page: currentPage(answer.page) }));
  return { ...content, cells: content.cells.map(currentEntry), answers };
}

/** Returns how many questions gained a pick. */
function importAnswers(store: Store, answers: readonly AnswerEntry[]): number {
  let changed = 0;
  for (const answer of answers) {
    const mine = store.picks(answer.page, answer);
    if (answer.picks.every((pick) => mine.includes(pick))) continue;
    store.savePicks(answer.page, answer, mergePicks(mine, answer.picks));
    changed++;
  }
  return changed;
}

function importReviews(store: Store, reviews: readonly ReviewEntry[]): number {
  let changed = 0;
  for (const { page, schedule: theirs } of reviews) {
    const mine = store.schedule(page);
    const merged = mergeSchedules(mine ?? theirs, theirs);
    if (JSON.stringify(merged) === JSON.stringify(mine)) continue;
    store.saveSchedule(page, merged);
    changed++;
  }
  return changed;
}

async function read(file: Blob): Promise<Backup> {
  if (file.size > MAX_BACKUP_BYTES) throw new ImportError(`It is larger than ${MAX_BACKUP_BYTES / 1e6} MB.`);
  const content = parse(await file.text());
  const size = content.cells.length + (content.answers?.length ?? 0) + (content.reviews?.length ?? 0);
  if (size > MAX_CELLS) throw new ImportError(`It has more than ${MAX_CELLS} cells.`);
  return content;
}

function parse(json: string): Backup {
  try {
    return parseJson(json, (value, path) => {
      if ((value as { format?: unknown } | null)?.format === FORMAT) return backup(value, path);
      throw new ImportError("It isn't an export from this book. Choose a file made with “Export all work”.");
    });
  } catch (error) {
    if (error instanceof NewerVersionError) {
      throw new ImportError("It comes from a newer edition. Update the book, then import it again.");
    }
    if (error instanceof ShapeError) throw new ImportError(`It is damaged: ${error.message}. Export it again.`);
    throw error;
  }
}
