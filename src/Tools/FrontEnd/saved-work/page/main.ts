// Opens the reader's saved work on every page, and shares it with the other scripts as `window.book.work`.
import { required } from "../../dom";
import { isPlaying } from "../../page/playing";
import { isPresenting, throwawayStorage } from "../../page/presenting";
import { migrateDatedPages } from "../data/dated-pages";
import { migratePage, pageOf } from "../data/migration";
import { merge } from "../data/model";
import type { Backend } from "../data/records";
import { Store } from "../data/store";
import { readWorkData } from "../ui";
import { followReading } from "./bookmark";
import { showFrontPageProgress } from "./front-page";
import { showLeftovers } from "./leftovers";
import { addMenu } from "./menu";
import { keepWork } from "./persistence";
import { showChapterProgress } from "./progress";
import { showRoundsInSidebar } from "./round-counts";
import { takeSharedLinks } from "./shared-links";
import { warnAboutStorage } from "./warnings";

export interface PageWork {
  readonly store: Store;
  /** This page's path within the book. */
  readonly page: string;
  /** The guesses on this page, by cell key. */
  guesses: Record<string, string>;
}

const root = new URL(".", required<HTMLAnchorElement>(document, ".bar .home").href).pathname;
const store = new Store(openStorage(), root);
const page = pageOf(root, location.pathname);
const data = readWorkData();

window.book.work = { store, page, get guesses() { return readGuesses(); }, set guesses(all) { writeGuesses(all); } };

migratePage(store, location.pathname);
migrateDatedPages(store);
store.migrateProgress();
addEventListener("storage", refresh);
// A page in the back/forward cache receives no storage events.
addEventListener("pageshow", ({ persisted }) => { if (persisted) refresh(); });

takeSharedLinks();
showRoundsInSidebar(store);
if (data) {
  showLeftovers(store, page, data);
  showChapterProgress(store, page, data);
  // Playing, or looking something up from a review, doesn't change where the reader left off.
  const isDetour = data.isSolutions || data.isDetour || isPlaying || location.search === "?from=review";
  if (!isDetour) followReading(store, page);
}
const isFrontPage = document.querySelector("main.index > .cover") !== null;
if (isFrontPage) showFrontPageProgress(store);
if (data || isFrontPage || document.querySelector("main.review")) {
  addMenu(store, page, data);
  warnAboutStorage(store, page);
  if (!isPresenting) keepWork(store);
}

function refresh(): void {
  store.migrateProgress();
  store.notify();
}

function openStorage(): Backend | undefined {
  if (isPresenting) return throwawayStorage();
  try {
    localStorage.getItem("progress");
    return localStorage;
  } catch {
    return undefined;
  }
}

function readGuesses(): Record<string, string> {
  const guesses = [...store.cells(page)].flatMap(([key, { guess }]) => guess === undefined ? [] : [[key, guess]]);
  return Object.fromEntries(guesses) as Record<string, string>;
}

function writeGuesses(guesses: Record<string, string>): void {
  const saved = readGuesses();
  for (const key of new Set([...Object.keys(saved), ...Object.keys(guesses)])) {
    const guess = guesses[key];
    if (guess === saved[key]) continue;
    // If another tab has answered the same question, that guess came first and stays the one that is judged.
    store.update(page, key, (work) => guess === undefined ? { ...work, guess } : merge(work, { guess }, "tab"));
  }
}
