// Asks the browser not to evict the reader's work, and tells the reader unless it agrees.
import { isWebKit } from "../../browser";
import { button, element, required } from "../../dom";
import type { Store } from "../data/store";
import { actions, addNotice } from "../ui";
import { exportButton } from "./menu";

const ASKED = "persistence ";

/** Waits until there is something to lose, because Firefox passes the request on to the reader. */
export function keepWork(store: Store): void {
  let hasWork = false;
  const check = (): void => {
    if (hasWork || !store.records.isAvailable) return;
    hasWork = store.pages.length + store.solved.length + store.missions.solved.length + store.rounds.ticks.length > 0;
    if (hasWork) void persist(store).then((isKept) => { if (!isKept) warn(store); });
  };
  store.onChange(check);
  check();
}

async function persist({ root }: Store): Promise<boolean> {
  try {
    if (sessionStorage.getItem(ASKED + root)) return await navigator.storage.persisted();
    sessionStorage.setItem(ASKED + root, "asked");
    return await navigator.storage.persist();
  } catch {
    // Plain HTTP has no navigator.storage.
    return false;
  }
}

function warn(store: Store): void {
  const when = isWebKit() ? "if you don't use the book for seven days" : "when it runs low on disk space";
  const text = `This browser may delete your saved work ${when}. Export it to keep a copy.`;
  required(document, "#work .summary").after(element("p", { className: "eviction" }, text));
  // A full disk is rare, but a week's break isn't, so only that is worth an interruption.
  if (!isWebKit() || document.documentElement.dataset.eviction === "dismissed") return;
  const notice = addNotice("eviction");
  notice.append(element("p", {}, text), actions(exportButton(store), button("Dismiss", () => {
    window.changeSetting("eviction", "dismissed");
    notice.remove();
  })));
  notice.hidden = false;
}
