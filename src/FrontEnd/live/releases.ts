// Loads the offer of released chapters once the reader has code, so that it isn't part of a first visit's download.
import type { Session } from "../saved-work/live/session";
import type { Notebook } from "./notebook";

export async function offerReleases(notebook: Notebook, session: Session): Promise<void> {
  const { releases, page } = notebook.data;
  if (!releases) return;
  const withCode = (): string[] =>
    [...session.cells].filter(([, { edit, alternatives }]) => edit ?? alternatives).map(([key]) => key);
  const savedEarlier = withCode();
  let loading: Promise<void> | undefined;
  // The chapter works without the offer, so a failed download isn't an error.
  const load = (): Promise<void> => loading ??= Promise.resolve(window.bookBuild).then(() => import("../releases/main"))
    .then(({ start }) => start(notebook, session, savedEarlier)).catch(console.warn);

  session.onRefresh(() => { if (!loading && withCode().length > 0) void load(); });
  const prefix = `releases/${page.replace(/\.html$/, "")}`;
  const hasCopy = session.saved.pages.some((other) => other.startsWith(prefix));
  if (savedEarlier.length === 0 && !hasCopy && !page.startsWith("releases/")) return;
  // An unfinished book may have no releases yet, and the rest of the page mustn't wait for them.
  if (window.bookBuild) void load();
  else await load();
}
