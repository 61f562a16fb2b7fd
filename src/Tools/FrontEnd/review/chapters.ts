// Which chapters are in the reader's review.
import type { ReviewChapter } from "../contract";
import type { Store } from "../saved-work/data/store";
import { dayOf, itemsOf, newSchedule, type ReviewItem } from "./schedule";

type Chapter = Pick<ReviewChapter, "page" | "questions">;

export const today = (): number => dayOf(new Date());

/** A chapter is finished once each of its questions has an answer, even a wrong one or one to an earlier wording. */
export function isFinished(store: Store, { page, questions }: Chapter): boolean {
  const answered = new Set(store.answers(page).map(({ key }) => key));
  return questions.every((key) => answered.has(key));
}

/** Adds the chapters that were finished in an edition without a review. Those answers have no date, so they're due. */
export function addFinishedEarlier(store: Store, chapters: readonly Chapter[], day: number): void {
  for (const chapter of chapters) {
    if (isFinished(store, chapter)) store.addScheduleIfRoom(chapter.page, newSchedule(day));
  }
}

export function reviewItems(store: Store, chapters: readonly Chapter[], day: number): ReviewItem[] {
  return itemsOf(chapters.flatMap((chapter) => {
    const schedule = store.schedule(chapter.page);
    return schedule ? [{ ...chapter, schedule }] : [];
  }), day);
}

/** Says when the first of these questions returns, such as "tomorrow". Undefined if none does. */
export function whenNext(items: readonly ReviewItem[], day: number): string | undefined {
  const days = Math.min(...items.map(({ due }) => due)) - day;
  if (days === Infinity) return undefined;
  return days <= 0 ? "today" : days === 1 ? "tomorrow" : `in ${days} days`;
}

/** Renders now, after changes to saved work, and when the reader comes back to the tab, perhaps on another day. */
export function keepCurrent(store: Store, render: () => void): void {
  store.onChange(render);
  document.addEventListener("visibilitychange", render);
  render();
}
