// The front page's link to a review that is due.
import type { ReviewChapter } from "../contract";
import { element } from "../dom";
import type { Store } from "../saved-work/data/store";
import { count } from "../saved-work/ui";
import { reviewItems, today } from "./chapters";
import { todaysReview } from "./schedule";

export function dueCount(store: Store, chapters: readonly ReviewChapter[]): number {
  return todaysReview(reviewItems(store, chapters, today()), today()).length;
}

export function describeLength(questions: number): string {
  return `${count(questions, "question")}, about ${count(questions, "minute")}`;
}

export function reviewLink(questions: number): HTMLElement {
  return element("a", { className: "continue review-due", href: "review.html" },
    "A review is due", element("span", {}, describeLength(questions)));
}
