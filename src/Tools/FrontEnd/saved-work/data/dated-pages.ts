// Up to release 94960a2d, readers could also work on a chapter's earlier editions, at releases/CHAPTER-DATE.html.
// That work belongs under the chapter's "Other saved work".
import { mergePicks } from "./answers";
import { type CellWork, merge } from "./model";
import type { Store } from "./store";

const DATED_PAGE = /^releases\/([^/]+)-(\d{4}-\d\d-\d\d)\.html$/;
const DATED_KEY = /^(\d{4}-\d\d-\d\d)\//;

/** The work on one cell, and where it is saved. */
export interface Entry {
  page: string;
  cell: string;
  work: CellWork;
}

/** The chapter that a dated page was an edition of. Any other page stays as it is. */
export function currentPage(page: string): string {
  return page.replace(DATED_PAGE, "$1.html");
}

/** The date goes into the keys, so that the work neither replaces the reader's work on today's cells nor runs there. */
export function currentEntry({ page, cell, work }: Entry): Entry {
  const date = DATED_PAGE.exec(page)?.[2];
  if (!date) return { page, cell, work };
  const position = work.position && { ...work.position, after: `${date}/${work.position.after}` };
  return { page: currentPage(page), cell: `${date}/${cell}`, work: { ...work, position } };
}

/** The date of the edition that a cell's work was moved from, such as "2 January 2027". */
export function editionOf(cell: string): string | undefined {
  const date = DATED_KEY.exec(cell)?.[1];
  return date && new Date(date).toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });
}

/** Moves everything from the dated pages. An old record is removed only after its copy has been written to storage. */
export function migrateDatedPages(store: Store): void {
  for (const page of store.pages.filter((each) => DATED_PAGE.test(each))) {
    moveCells(store, page);
    moveAnswers(store, page);
  }
}

function moveCells(store: Store, page: string): void {
  for (const [cell, work] of store.cells(page)) {
    const moved = currentEntry({ page, cell, work });
    store.update(moved.page, moved.cell, (mine) => merge(mine, moved.work, "edition"));
    if (isAllStored(store)) store.update(page, cell, () => ({}));
  }
}

// An answer's revision identifies its options, so it applies only if today's chapter still has the same question.
function moveAnswers(store: Store, page: string): void {
  const chapter = currentPage(page);
  for (const answer of store.answers(page)) {
    store.savePicks(chapter, answer, mergePicks(store.picks(chapter, answer), answer.picks));
    if (isAllStored(store)) store.savePicks(page, answer, []);
  }
}

function isAllStored({ records }: Store): boolean {
  return records.unsaved.length === 0;
}
