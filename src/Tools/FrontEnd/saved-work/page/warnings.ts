// Tells the reader when work can't be saved, or saved work can't be read.
import { button, element } from "../../dom";
import type { Store } from "../data/store";
import { actions, addNotice, confirmedButton, renderIfChanged } from "../ui";
import { downloadExport, exportButton } from "./menu";

const EXPORT = "New work lasts only until you leave this page, so export it first.";
const MESSAGES = {
  unavailable: `This browser doesn't let the book save anything. ${EXPORT}`,
  full: `This browser's storage is full. ${EXPORT}`,
  newer: "Some of your work was saved by a newer edition of the book, and was left untouched. "
    + "Update the book to use it.",
  damaged: "Some of your saved work is damaged, and was left untouched. An export includes a copy of it.",
  blocked: `Your latest changes can't be saved without overwriting it. ${EXPORT}`,
};

type Problem = keyof typeof MESSAGES;

export function warnAboutStorage(store: Store, page: string): void {
  const notice = addNotice("storage-warning");
  let dismissed = "";
  const render = (): void => {
    const found = problemsOf(store, page);
    const problems = found.join() === dismissed ? [] : found;
    renderIfChanged(notice, problems, () => problems.length === 0 ? [] : [
      element("p", {}, problems.map((problem) => MESSAGES[problem]).join(" ")),
      actions(
        exportButton(store),
        ...problems.includes("damaged") && !problems.includes("newer") ? [deleteButton(store)] : [],
        button("Dismiss", () => {
          dismissed = problems.join();
          render();
        })),
    ]);
  };
  store.onChange(render);
  render();
  addEventListener("beforeunload", (event) => { if (store.records.unsaved.length > 0) event.preventDefault(); });
}

function problemsOf(store: Store, page: string): Problem[] {
  // Reading is what reveals unreadable records.
  store.cells(page);
  store.answers(page);
  store.schedule(page);
  void store.solved;
  void store.missions.solved;
  const { isAvailable, unsaved, unreadable } = store.records;
  // A reader who can't edit anything isn't warned until there is something to lose.
  if (!isAvailable) return unsaved.length > 0 || document.documentElement.dataset.live ? ["unavailable"] : [];
  const problems: Problem[] = [...new Set(unreadable.values())].sort();
  if (unsaved.some((key) => !unreadable.has(key))) problems.push("full");
  else if (unsaved.length > 0) problems.push("blocked");
  return problems;
}

function deleteButton(store: Store): HTMLButtonElement {
  return confirmedButton("Delete the damaged data", "Download an export with a copy of it, and delete it?", () => {
    downloadExport(store);
    store.records.removeUnreadable();
    store.notify();
  });
}
