// Shows progress per chapter and overall on the front page, with links to where the reader left off and to a review.
import { type Content, element, required } from "../../dom";
import { addFinishedEarlier, isFinished, keepCurrent, today } from "../../review/chapters";
import { dueCount, reviewLink } from "../../review/notice";
import { pageOf } from "../data/migration";
import { nextPage } from "../data/next-page";
import type { RoundTick } from "../data/rounds";
import type { Bookmark, Store } from "../data/store";
import { describeEarlierTick, hasTick } from "../data/tick";
import { readReviewData, renderIfChanged } from "../ui";
import { countRounds, playOnLink, ticksOf } from "./round-counts";

interface Chapter {
  page: string;
  isOptional: boolean;
  link: HTMLAnchorElement;
  /** The IDs of the core path's exercises, and of those under "Going deeper". */
  core: string[];
  optional: string[];
  earlierTicks: string[][];
  /** The IDs of its headings. A bookmark from an earlier edition may have another. */
  anchors: string[];
  status: HTMLElement;
}

/** A bookmark from an earlier release has only its section to go by. */
const AFTER_CORE_PATH = ["going-deeper", "solutions-and-progress"];

/** Tells page/link-target.ts that the reader is resuming, so that the section's predictions still wait for a guess. */
const RESUMING = { referrerPolicy: "no-referrer" };

export function showFrontPageProgress(store: Store): void {
  const chapters = [...document.querySelectorAll<HTMLElement>("li[data-exercises]")].map((item): Chapter => {
    const link = required<HTMLAnchorElement>(item, "a");
    const status = item.appendChild(element("p", { className: "chapter-progress" }));
    const optional = item.dataset.optional?.split(" ") ?? [];
    const core = item.dataset.exercises!.split(" ").filter((id) => id && !optional.includes(id));
    const earlierTicks = item.dataset.earlierTicks?.split(",").map((set) => set.split(" ")) ?? [];
    const anchors = item.dataset.anchors?.split(" ") ?? [];
    const isOptional = item.classList.contains("optional");
    return { page: pageOf(store.root, link.pathname), isOptional, link, core, optional, earlierTicks, anchors, status };
  });
  const overview = element("p", { className: "reading-progress" });
  required(document, ".cover > p").after(overview);
  const reviewChapters = readReviewData()?.chapters ?? [];
  addFinishedEarlier(store, reviewChapters, today());

  keepCurrent(store, () => {
    const { solved, bookmark } = store;
    const answered = reviewChapters.filter((chapter) => isFinished(store, chapter)).map(({ page }) => page);
    const current = chapters.find(({ page }) => page === bookmark?.page);
    // A chapter's exercises can all come early, but its questions are at the end.
    const isDone = (chapter: Chapter): boolean => reviewChapters.some(({ page }) => page === chapter.page)
      ? answered.includes(chapter.page)
      : isSolved(chapter, solved);
    const movesOn = current && bookmark && isAtEnd(bookmark, isDone(current));
    const next = movesOn ? nextPage(chapters, current, isDone) : undefined;

    for (const chapter of chapters) {
      const isHalfRead = chapter === current && bookmark?.isPastCore === false && !answered.includes(chapter.page);
      const rounds = roundsIn(ticksOf(store, chapter.link));
      chapter.status.replaceChildren(...rounds, ...statusOf(chapter, solved, isHalfRead));
    }
    const due = dueCount(store, reviewChapters);
    // The reader's copy of a chapter has the same exercises.
    const exercises = [...new Set(chapters.flatMap(({ core }) => core))];
    renderIfChanged(overview, [solved, bookmark, due, next?.page, store.rounds.ticks], () => [
      ...movesOn && next ? onwardLinks(next, current, bookmark) : continueLink(chapters, solved, bookmark),
      ...playOnLink(store),
      ...due > 0 ? [reviewLink(due)] : [],
      ...roundsIn(store.rounds.ticks),
      ...meter(exercises, solved, "core exercises solved"),
    ]);
  });
}

const roundsIn = (ticks: readonly RoundTick[]): Content[] =>
  ticks.length > 0 ? [element("span", { className: "rounds" }, `Rounds: ${countRounds(ticks)}`)] : [];

function isAtEnd({ anchor, isPastCore }: Bookmark, hasAnsweredAll: boolean): boolean {
  if (anchor === "check-yourself" && hasAnsweredAll) return true;
  return isPastCore ?? AFTER_CORE_PATH.includes(anchor);
}

const isSolved = ({ core, earlierTicks }: Chapter, solved: readonly string[]): boolean =>
  hasTick(core, earlierTicks, solved);

function statusOf(chapter: Chapter, solved: readonly string[], isHalfRead: boolean): Content[] {
  const { core, optional } = chapter;
  const unsolved = core.filter((id) => !solved.includes(id)).length;
  const allSolved = optional.length > 0 ? "Core exercises solved" : "Solved";
  const tick = element("strong", { className: "done" }, `✔ ${unsolved > 0 ? describeEarlierTick(unsolved) : allSolved}`);
  const ticked = isHalfRead ? [tick, " · more to read"] : [tick];
  const status = isSolved(chapter, solved) ? ticked : meter(core, solved, "solved");
  const extra = optional.filter((id) => solved.includes(id)).length;
  if (extra === 0) return status;
  return [...status, `${status.length > 0 ? " · " : ""}${extra} of ${optional.length} optional solved`];
}

function meter(exercises: readonly string[], solved: readonly string[], label: string): Content[] {
  const value = exercises.filter((id) => solved.includes(id)).length;
  if (value === 0) return [];
  const bar = element("progress", { max: exercises.length, value, ariaHidden: "true" });
  return [element("span", { className: "meter" }, bar, `${value} of ${exercises.length} ${label}`)];
}

/** The reader may want to stay for "Going deeper", so there is also a way back. */
function onwardLinks(next: Chapter, current: Chapter, { anchor, section }: Bookmark): Content[] {
  const href = `${current.link.href}#${anchor}`;
  const title = current.anchors.includes(anchor) ? section : "";
  return [
    element("a", { className: "continue", href: next.link.href }, `Next: ${next.link.textContent}`),
    element("a", { href, title, ...RESUMING }, `Go back to ${current.link.textContent}`),
  ];
}

function continueLink(chapters: readonly Chapter[], solved: readonly string[], bookmark?: Bookmark): Content[] {
  const marked = chapters.find(({ page }) => page === bookmark?.page);
  // Progress from release 4e19bcd comes without a bookmark.
  const chapter = marked
    ?? chapters.findLast(({ core, optional }) => [...core, ...optional].some((id) => solved.includes(id)));
  if (!chapter) return [];
  const { href, textContent } = chapter.link;
  const link = element("a", { className: "continue", href, ...RESUMING }, `Continue: ${textContent}`);
  if (marked && bookmark?.anchor) {
    link.hash = bookmark.anchor;
    if (marked.anchors.includes(bookmark.anchor)) link.append(element("span", {}, bookmark.section));
  }
  return [link];
}
