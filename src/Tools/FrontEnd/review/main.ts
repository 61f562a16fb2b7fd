// The review's page. ReviewPage.cs writes its text and every chapter's questions.
import type { ReviewData } from "../contract";
import { required } from "../dom";
import type { Store } from "../saved-work/data/store";
import { readReviewData } from "../saved-work/ui";
import { chapterItem } from "./chapter-list";
import { addFinishedEarlier, keepCurrent, reviewItems, today } from "./chapters";
import { saveForOffline } from "./offline";
import { overview } from "./overview";
import { type ReviewItem, todaysReview } from "./schedule";
import { runReview, show } from "./session";

/** The longest that the systems' default settings wait for the second half of a double click. */
const DOUBLE_TAP_MS = 500;

export function addReview(): void {
  const panel = document.querySelector<HTMLElement>("main.review > .review-panel");
  if (!panel) return;
  const { store } = window.book.work;
  const data = readReviewData()!;
  addFinishedEarlier(store, data.chapters, today());
  required(document, ".review-chapters").append(...data.chapters.map((chapter) => chapterItem(store, chapter)));
  runPanel(store, data, panel);
  ignoreDoubleTaps(panel);
  // Reading the schedules may have revealed a damaged one, which the page warns about.
  store.notify();
  if (data.isLive && location.protocol !== "file:") keepChaptersOffline(store, data);
}

function runPanel(store: Store, { chapters }: ReviewData, panel: HTMLElement): void {
  // What the overview was drawn from, so that it keeps the focus while nothing changes. Null during a review.
  let shown: string | null = "";
  const render = (): void => {
    const items = reviewItems(store, chapters, today());
    const state = JSON.stringify([items, today()]);
    if (shown === null || shown === state) return;
    shown = state;
    show(panel, ...overview(items, today(), start));
  };
  const start = (items: ReviewItem[]): void => {
    shown = null;
    void runReview(store, panel, items).then(() => {
      shown = "";
      render();
    });
  };

  const due = todaysReview(reviewItems(store, chapters, today()), today());
  if (due.length > 0) start(due);
  keepCurrent(store, render);
}

/** These buttons replace the panel, so a second tap would land on an option that the reader hasn't seen. */
function ignoreDoubleTaps(panel: HTMLElement): void {
  panel.addEventListener("click", ({ target, detail }) => {
    if (detail === 0 || !(target as Element).closest("button:not(.option)")) return;
    document.body.classList.add("settling");
    setTimeout(() => document.body.classList.remove("settling"), DOUBLE_TAP_MS);
  });
}

function keepChaptersOffline(store: Store, { chapters }: ReviewData): void {
  let requested: string | undefined;
  keepCurrent(store, () => {
    const pages = chapters.map(({ page }) => page).filter((page) => store.schedule(page));
    if (pages.join() !== requested) saveForOffline(pages);
    requested = pages.join();
  });
}
