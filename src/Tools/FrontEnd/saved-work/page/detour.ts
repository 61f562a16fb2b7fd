// Tells a detour, such as a search hit or a shared link, from reading on. A detour leaves the bookmark where it is.
import { isReturning } from "../../page/folds";
import type { Store } from "../data/store";

/** The window gets this event when an import has moved the bookmark, which makes the open page a detour. */
export const PLACE_MOVED = "placemoved";

interface HistoryState {
  isDetour?: boolean;
  sharedLink?: string;
}

const historyState = (): HistoryState => history.state as HistoryState | null ?? {};

/**
 * A detour begins with a link to a part of the page. It ends when the reader picks a section from the page's own list,
 * or answers or edits something. Returns a function that says whether the reader is on one.
 */
export function watchDetours(store: Store, page: string, onEnd: () => void): () => boolean {
  let isDetour = false;
  let isFromSidebar = false;
  // The history entry remembers it for a reload or Back.
  const set = (value: boolean): void => {
    isDetour = value && store.bookmark !== undefined;
    history.replaceState({ ...historyState(), isDetour }, "");
  };
  set(isReturning() ? historyState().isDetour ?? false : isLookingUp(store, page));

  addEventListener("click", ({ target }) => {
    isFromSidebar = (target as Element).closest(".sidebar a, .anchor") !== null;
  });
  addEventListener("hashchange", () => {
    set(historyState().isDetour ?? !isFromSidebar);
    isFromSidebar = false;
  });

  let knownWork = workOn(store, page);
  addEventListener(PLACE_MOVED, () => {
    knownWork = workOn(store, page);
    set(true);
  });
  store.onChange(() => {
    const earlierWork = knownWork;
    knownWork = workOn(store, page);
    const hasWorkedHere = knownWork !== earlierWork && document.hasFocus();
    if (!isDetour || !hasWorkedHere) return;
    set(false);
    onEnd();
  });
  return () => isDetour;
}

/** Leaves out empty guesses, because looking a section up saves one for each explanation that it opens. */
function workOn(store: Store, page: string): string {
  const cells = [...store.cells(page).values()].flatMap(({ edit, guess }) => [edit?.code, guess].filter(Boolean));
  return JSON.stringify([cells, store.answers(page)]);
}

function isLookingUp({ bookmark }: Store, page: string): boolean {
  const isResuming = bookmark?.page === page && encodeURI(`#${bookmark.anchor}`) === location.hash;
  return historyState().sharedLink !== undefined || (location.hash !== "" && !isResuming);
}
