// Every button that deletes or resets work goes through `discardWork`, and so can be undone.
import { button, element } from "../dom";
import { isPresenting } from "../page/presenting";
import { discard, type Discarded, discardedIn, undo } from "./data/discarded";
import type { Store } from "./data/store";
import { actions, addNotice, renderIfChanged, workButton } from "./ui";

/** After this, the offer is only in the menu, so that it doesn't stay on top of the page. */
const NOTICE_MS = 30_000;

/** Describes something that the reader has just done on this page. */
export function aboutAction(action: string): Omit<Discarded, "lost"> {
  return { action, title: document.querySelector("h1")?.firstChild?.textContent?.trim() ?? "", atMs: Date.now() };
}

/**
 * Makes a change that removes work, and offers to undo it.
 * @param action Says what the reader did, such as "Deleted a cell".
 */
export function discardWork(store: Store, action: string, change: () => void): void {
  const discarded = discard(store, aboutAction(action), change);
  // On a slide, the offer is a button on the cell. See ./live/earlier-versions.ts.
  if (!discarded || isPresenting) return;
  dismissUndoNotice();
  const notice = addNotice("undo-notice");
  const undoNow = (): void => {
    undo(store, discarded);
    dismissUndoNotice();
  };
  notice.append(actions(`${action}.`, workButton("Bring it back", undoNow), button("Dismiss", dismissUndoNotice)));
  notice.hidden = false;
  setTimeout(() => { if (!notice.matches(":hover, :focus-within")) notice.remove(); }, NOTICE_MS);
}

export function dismissUndoNotice(): void {
  document.querySelector(".undo-notice")?.remove();
}

/** Lists the actions that can still be undone, on any page. */
export function discardedList(store: Store): HTMLElement {
  const list = element("section", { className: "discarded", ariaLabel: "Recently discarded", tabIndex: -1 });
  const itemOf = (discarded: Discarded): HTMLElement => {
    const { action, title, atMs } = discarded;
    const when = new Date(atMs).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });
    const undoNow = (): void => {
      list.focus();
      undo(store, discarded);
      dismissUndoNotice();
    };
    return element("li", {},
      element("span", {}, action, element("small", {}, `${title}, ${when}`)),
      workButton("Undo", undoNow, { ariaLabel: `Undo: ${action}` }));
  };
  const render = (): void => {
    const entries = discardedIn(store);
    renderIfChanged(list, entries, () => entries.length === 0 ? [] : [
      element("strong", {}, "Recently discarded"),
      element("ul", {}, ...entries.map(itemOf)),
    ]);
  };
  store.onChange(render);
  render();
  return list;
}
