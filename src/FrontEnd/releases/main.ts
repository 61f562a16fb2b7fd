// Offers a chapter as it was released, for saved code that no longer fits. Only pages with the reader's code load this.
import type { ChapterReleases, ReleasedChapter } from "../contract";
import { type Content, element } from "../dom";
import type { Notebook } from "../live/notebook";
import type { NotebookFile } from "../saved-work/data/download";
import type { Session } from "../saved-work/live/session";
import { actions, addTopPanel, readJson, readWorkData, renderIfChanged } from "../saved-work/ui";
import { Failures } from "./failures";
import { releasesToOffer } from "./fit";
import { ChapterWork } from "./offer";

/** @param savedEarlier The keys of the cells that had saved code when the page opened. */
export async function start(notebook: Notebook, session: Session, savedEarlier: readonly string[]): Promise<void> {
  await import(session.saved.root + notebook.data.releases);
  const { current, releases } = (window as unknown as { bookReleases: ChapterReleases }).bookReleases;
  const work = new ChapterWork(session.saved, current);
  const shown = releases.find(({ page }) => page === notebook.data.page);
  if (shown) return introduceRelease(work, shown);
  offerReleases(notebook, work, releases);
  new Failures(notebook, session, work, releases, savedEarlier);
}

function introduceRelease(work: ChapterWork, release: ReleasedChapter): void {
  work.copyOnArrival(release);
  const panel = addTopPanel("release");
  panel.append(
    element("p", {}, element("strong", {}, `This is the chapter as it was on ${release.date}.`),
      " It has no saved results, so run a cell to see one. Your code here is a copy, and changing it leaves your work"
      + " in the current chapter alone."),
    actions(
      element("a", { href: work.store.root + work.current }, "Go to the current chapter"),
      work.downloadButton(release, () => work.store.cells(release.page))));
  panel.hidden = false;
}

function offerReleases({ data }: Notebook, work: ChapterWork, releases: readonly ReleasedChapter[]): void {
  const hashes = Object.fromEntries(data.cells.map(({ key, hash }) => [key, hash]));
  const places = { hashes, tasks: readWorkData()!.tasks, notebook: readJson<NotebookFile>("notebook")! };
  const panel = addTopPanel("release");
  const render = (): void => {
    const fitting = releasesToOffer(releases, places, work.store.cells(work.current));
    const offered = [...new Set([...fitting, ...releases.filter((release) => work.hasCodeIn(release))])];
    renderIfChanged(panel, offered.map(({ page }) => page), () => notice(work, offered));
  };
  work.store.onChange(render);
  render();
}

function notice(work: ChapterWork, releases: readonly ReleasedChapter[]): Content[] {
  if (releases.length === 0) return [];
  return [
    element("p", {}, element("strong", {}, "You wrote code for an earlier version of this chapter."),
      " The cells that it relies on may have changed, but you can still run it in that version."),
    ...releases.map((release) => work.offer(release)),
  ];
}
