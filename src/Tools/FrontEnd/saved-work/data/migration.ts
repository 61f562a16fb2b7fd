// Converts the unversioned records of release 4e19bcd.
import { migrateDatedPages } from "./dated-pages";
import { type CellWork, code, merge } from "./model";
import { entries, number, type Parser, text } from "./shape";
import type { Store } from "./store";

const OLD_RECORDS: Record<string, Parser<CellWork>> = {
  // The book's code at the time is unknown, so the reader is shown both versions.
  edits: (value, path) => ({ edit: { code: code(value, path) } }),
  guesses: (value, path) => ({ guess: text(value, path) }),
  times: (value, path) => ({ milliseconds: number(value, path) }),
};

// That release has only one subfolder with pages. Any other holds another copy, which still needs its records.
const OLD_PAGE = /^(solutions\/)?[^/]+$/;

/** Converts one page's records. An old key is removed only after everything in it has been written to storage. */
export function migratePage(store: Store, pathname: string): void {
  const { records } = store;
  const page = pageOf(store.root, pathname);
  for (const [kind, parser] of Object.entries(OLD_RECORDS)) {
    const oldKey = `${kind} ${pathname}`;
    const cells = records.get(oldKey, { parse: entries(parser), serialize: () => undefined });
    if (!cells) continue;
    for (const [key, old] of cells) store.update(page, key, (work) => merge(work, old, "edition"));
    if (!cells.some(([key]) => records.unsaved.includes(store.keyOf(page, key)))) records.remove(oldKey);
  }
}

/** Converts the records of every page, including those that the reader hasn't opened in this edition. */
export function migrateBook(store: Store): void {
  const keys = Object.keys(OLD_RECORDS).flatMap((kind) => store.records.keys(`${kind} ${store.root}`));
  for (const pathname of new Set(keys.map((key) => key.slice(key.indexOf(" ") + 1)))) {
    if (OLD_PAGE.test(pageOf(store.root, pathname))) migratePage(store, pathname);
  }
  migrateDatedPages(store);
}

/** A page's path within the book. Some hosts serve pages without their extension. */
export function pageOf(root: string, pathname: string): string {
  return `${pathname.slice(root.length).replace(/\.html$/, "") || "index"}.html`;
}
