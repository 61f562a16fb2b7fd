// On a chapter's page: adds the chapter to the review when its last question is answered, and says so.
import { element } from "../dom";
import { renderIfChanged } from "../saved-work/ui";
import { addFinishedEarlier, isFinished, keepCurrent, reviewItems, today, whenNext } from "./chapters";
import { saveForOffline } from "./offline";
import { newSchedule } from "./schedule";

/** Returns the function to call after each answer. */
export function followAnswers(questions: string[], lastQuestion: Element | undefined): () => void {
  // Only a chapter has this link, unlike a lab or a page of solutions.
  const href = document.querySelector<HTMLAnchorElement>(".pager .review")?.href;
  if (!href || !lastQuestion) return () => {};
  const { store, page } = window.book.work;
  const chapter = { page, questions };
  addFinishedEarlier(store, [chapter], today());

  const note = element("p", { className: "prose work-panel review-note" });
  lastQuestion.after(note);
  keepCurrent(store, () => {
    const when = whenNext(reviewItems(store, [chapter], today()), today());
    renderIfChanged(note, when ?? "", () => when === undefined ? [] : [
      "This chapter is in ", element("a", { href }, "your review"), `, where you'll see its questions again ${when}.`,
    ]);
  });

  const canSave = "live" in document.documentElement.dataset;
  if (canSave && store.schedule(page)) saveForOffline([page]);
  return () => {
    if (store.schedule(page) || !isFinished(store, chapter)) return;
    store.saveSchedule(page, newSchedule(today() + 1));
    if (canSave) saveForOffline([page]);
  };
}
