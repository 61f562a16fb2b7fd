// The checkboxes with which the reader adds, pauses and restarts chapters.
import type { ReviewChapter } from "../contract";
import { element } from "../dom";
import type { Store } from "../saved-work/data/store";
import { workButton } from "../saved-work/ui";
import { discardWork } from "../saved-work/undoing";
import { keepCurrent, reviewItems, today, whenNext } from "./chapters";
import { isPaused, newSchedule, restarted, withPaused } from "./schedule";

export function chapterItem(store: Store, chapter: ReviewChapter): HTMLElement {
  const { page, title } = chapter;
  const box = element("input", { type: "checkbox" });
  box.addEventListener("change", () =>
    store.saveSchedule(page, withPaused(store.schedule(page) ?? newSchedule(today()), !box.checked)));
  const status = element("span", { className: "status" });
  const restart = workButton("Start over", () => {
    const fresh = restarted(store.schedule(page)!, today());
    discardWork(store, `Restarted the review of ${title}`, () => store.saveSchedule(page, fresh));
    box.focus();
  }, { ariaLabel: `Start over: ${title}` });

  keepCurrent(store, () => {
    const schedule = store.schedule(page);
    const when = whenNext(reviewItems(store, [chapter], today()), today());
    box.checked = schedule !== undefined && !isPaused(schedule);
    restart.hidden = !box.checked || when !== undefined;
    if (!box.checked) status.textContent = schedule ? "Paused" : "";
    else status.textContent = when === undefined ? "Done" : when === "today" ? "Ready" : `Returns ${when}`;
  });
  return element("li", {}, element("label", {}, box, title), status, restart);
}
