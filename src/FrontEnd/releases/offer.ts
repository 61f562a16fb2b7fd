// The link and the button that lead to a released chapter with the reader's code, and the copying behind them.
import type { ReleasedChapter } from "../contract";
import { button, element } from "../dom";
import { notebookWithWork } from "../saved-work/data/download";
import type { CellWork } from "../saved-work/data/model";
import type { Store } from "../saved-work/data/store";
import { actions, saveFile } from "../saved-work/ui";
import { workIn } from "./fit";

const FRAGMENT = "#with-my-work=";

/** The saved work on one chapter's current page and on the pages of its releases. */
export class ChapterWork {
  /** @param current The current chapter's page. */
  constructor(readonly store: Store, readonly current: string) {}

  /** The work on a release's page once the code that fits is copied there. What is already there wins. */
  in(release: ReleasedChapter, included: readonly string[] = []): Map<string, CellWork> {
    const work = this.store.cells(release.page);
    for (const [key, copy] of workIn(release, this.store.cells(this.current), included)) {
      if (!hasCode(work.get(key) ?? {})) work.set(key, { ...work.get(key), ...copy });
    }
    return work;
  }

  hasCodeIn(release: ReleasedChapter): boolean {
    return [...this.store.cells(release.page).values()].some(hasCode);
  }

  /** @param included The keys of edits to bring along whatever they were based on. */
  offer(release: ReleasedChapter, included: readonly string[] = []): HTMLElement {
    const href = `${this.store.root}${release.page}${FRAGMENT}${included.map(encodeURIComponent).join()}`;
    return actions(
      element("a", { href }, `Open the chapter of ${release.date} with your code`),
      this.downloadButton(release, () => this.in(release, included)));
  }

  downloadButton(release: ReleasedChapter, work: () => Map<string, CellWork>): HTMLButtonElement {
    const name = release.page.split("/").at(-1)!.replace(/\.html$/, ".ipynb");
    const chapter = { ...release, hashes: new Map(Object.entries(release.hashes)) };
    return button("Download it as a notebook", () => {
      const notebook = notebookWithWork(chapter, work(), this.store.solved);
      saveFile(name, "application/x-ipynb+json", `${JSON.stringify(notebook, null, 1)}\n`);
    });
  }

  /** Copies the code if the reader came by the link. Doing so on every load would bring back edits that were undone. */
  copyOnArrival(release: ReleasedChapter): void {
    if (!location.hash.startsWith(FRAGMENT)) return;
    const requested = location.hash.slice(FRAGMENT.length).split(",");
    const included = [...this.store.cells(this.current).keys()]
      .filter((key) => requested.includes(encodeURIComponent(key)));
    for (const [key, work] of this.in(release, included)) this.store.update(release.page, key, () => work);
    history.replaceState(null, "", location.pathname);
  }
}

function hasCode({ edit, alternatives }: CellWork): boolean {
  return (edit ?? alternatives) !== undefined;
}
