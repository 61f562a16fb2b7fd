// When each question is due for review. It reads neither the clock nor storage: callers pass `today`, from `dayOf`.

/** The days until a question returns, by its step. A question that has passed the last step doesn't return. */
export const INTERVALS = [1, 7, 30];

/** A question takes about a minute. */
export const REVIEW_SIZE = 5;

const DAY_STARTS_AT_HOUR = 4;

/** A question that has been answered in a review. */
export interface Card {
  /** The ID of its cell, so a reworded question keeps its place in the schedule. */
  key: string;
  /** How many reviews in a row it was right, so 0 means that it was missed. */
  step: number;
  /** When it was last answered. */
  day: number;
  /** How often it has been answered. A merge goes by this, because two devices' clocks may disagree. */
  answers: number;
}

/** One chapter's schedule. A question without a card is due on the day after `added`. */
export interface Schedule {
  added: number;
  /** How often the reader has paused or resumed the chapter, so it is paused while this is odd. */
  toggles: number;
  cards: Card[];
  /** How often the reader has started over, or undone that. Earlier releases didn't record it, and ignore it. */
  restarts?: number;
}

export interface ScheduledChapter {
  page: string;
  /** The keys of the questions in this edition. The cards of any others are kept, but ignored. */
  questions: readonly string[];
  schedule: Schedule;
}

export interface ReviewItem {
  page: string;
  key: string;
  /** Infinity if it doesn't return. */
  due: number;
  card: Card | undefined;
}

/** Numbers the reader's local days. A late evening still counts as one day after midnight. */
export function dayOf(now: Date): number {
  const midnight = Date.UTC(now.getFullYear(), now.getMonth(), now.getDate());
  return midnight / 86_400_000 - Number(now.getHours() < DAY_STARTS_AT_HOUR);
}

export function newSchedule(firstDue: number): Schedule {
  return { added: firstDue - INTERVALS[0]!, toggles: 0, cards: [] };
}

/** Makes every question due today, and wins against any older copy of the schedule. */
export function restarted({ restarts = 0 }: Schedule, today: number): Schedule {
  return { ...newSchedule(today), restarts: restarts + 1 };
}

/** Brings back what a schedule held before it was restarted or reset, and keeps the answers given since. */
export function withRevived(current: Schedule, earlier: Schedule): Schedule {
  const restarts = Math.max(current.restarts ?? 0, earlier.restarts ?? 0) + 1;
  return mergeSchedules({ ...current, restarts }, { ...earlier, restarts });
}

export function isPaused({ toggles }: Schedule): boolean {
  return toggles % 2 === 1;
}

export function withPaused(schedule: Schedule, paused: boolean): Schedule {
  return isPaused(schedule) === paused ? schedule : { ...schedule, toggles: schedule.toggles + 1 };
}

/** The day on which a question is due, or Infinity if it doesn't return. */
export function dueDay(schedule: Schedule, key: string, today: number): number {
  const { step, day } = cardOf(schedule, key) ?? { step: 0, day: schedule.added };
  const interval = INTERVALS[step];
  if (interval === undefined) return Infinity;
  // Another time zone explains one day. Beyond that, a clock was or is wrong, and the wait could be years.
  return day > today + 1 ? today : day + interval;
}

/** Records a first try. It counts only if the question is due, so answering in two tabs doesn't skip a step. */
export function withAnswer(schedule: Schedule, key: string, isRight: boolean, today: number): Schedule {
  if (dueDay(schedule, key, today) > today) return schedule;
  const { step, answers } = cardOf(schedule, key) ?? { step: 0, answers: 0 };
  const card = { key, step: isRight ? step + 1 : 0, day: today, answers: answers + 1 };
  return mergeSchedules(schedule, { ...schedule, cards: [card] });
}

/** Commutative, associative and idempotent, so imports can be repeated and come in any order. */
export function mergeSchedules(first: Schedule, second: Schedule): Schedule {
  const restartsAhead = (first.restarts ?? 0) - (second.restarts ?? 0);
  if (restartsAhead !== 0) return restartsAhead > 0 ? first : second;
  const bestLast = [...first.cards, ...second.cards]
    .sort((a, b) => a.answers - b.answers || a.day - b.day || b.step - a.step);
  const cards = [...new Map(bestLast.map((card) => [card.key, card])).values()];
  return {
    ...first,
    added: Math.min(first.added, second.added),
    toggles: Math.max(first.toggles, second.toggles),
    cards: cards.sort((a, b) => a.key < b.key ? -1 : 1),
  };
}

/** Every question of the chapters that aren't paused. */
export function itemsOf(chapters: readonly ScheduledChapter[], today: number): ReviewItem[] {
  return chapters.filter(({ schedule }) => !isPaused(schedule)).flatMap(({ page, questions, schedule }) =>
    questions.map((key) => ({ page, key, due: dueDay(schedule, key, today), card: cardOf(schedule, key) })));
}

export function isMissed({ card }: ReviewItem): boolean {
  return card?.step === 0;
}

export function answeredOn(items: readonly ReviewItem[], day: number): ReviewItem[] {
  return items.filter(({ card }) => card?.day === day);
}

/** Picks due questions: missed ones first, and then the longest waiting of each chapter in turn. */
export function pickDue(items: readonly ReviewItem[], today: number, size = REVIEW_SIZE): ReviewItem[] {
  const due = items.filter((item) => item.due <= today).sort((a, b) => a.due - b.due);
  const byPriority = [...mixChapters(due.filter(isMissed)), ...mixChapters(due.filter((item) => !isMissed(item)))];
  return byPriority.slice(0, size);
}

/** What is left of today's review. A day has only one, however many questions are waiting. */
export function todaysReview(items: readonly ReviewItem[], today: number): ReviewItem[] {
  return pickDue(items, today, Math.max(0, REVIEW_SIZE - answeredOn(items, today).length));
}

function cardOf({ cards }: Schedule, key: string): Card | undefined {
  return cards.find((card) => card.key === key);
}

/** Orders every chapter's first question before any chapter's second, and so on. */
function mixChapters(items: readonly ReviewItem[]): ReviewItem[] {
  const turnOf = (item: ReviewItem): number => items.filter(({ page }) => page === item.page).indexOf(item);
  return items.toSorted((a, b) => turnOf(a) - turnOf(b));
}
