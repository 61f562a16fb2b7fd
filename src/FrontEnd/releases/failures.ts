// Says under a failed cell when the cause may be the reader's saved code, and offers a way out.
import type { ReleasedChapter } from "../contract";
import { button, type Content, element } from "../dom";
import type { LiveCell } from "../live/cell";
import type { Notebook } from "../live/notebook";
import { withChoice } from "../saved-work/data/model";
import { baseOf } from "../saved-work/live/edits";
import type { Session } from "../saved-work/live/session";
import { actions } from "../saved-work/ui";
import { codeAbove, rank, workIn } from "./fit";
import type { ChapterWork } from "./offer";

export class Failures {
  readonly #notes = new Map<LiveCell, HTMLElement>();
  /** The cells whose code fits no release. The engine takes seconds to find that out, so it isn't asked again. */
  readonly #unfitting = new Set<LiveCell>();

  /** @param savedEarlier The keys of the cells that had saved code when the page opened. */
  constructor(
    private readonly notebook: Notebook,
    private readonly session: Session,
    private readonly work: ChapterWork,
    private readonly releases: readonly ReleasedChapter[],
    private readonly savedEarlier: readonly string[],
  ) {
    notebook.on("result", (cell, { ok, unsupported }) => {
      this.#clear(cell);
      if (ok || unsupported) return;
      if (cell.isEdited) void this.#offerRelease(cell);
      else this.#blameEditsAbove(cell);
    });
    notebook.on("edit", () => this.#notes.forEach((_, cell) => this.#clear(cell)));
  }

  #blameEditsAbove(cell: LiveCell): void {
    const suspects = this.#editsThatAffect(cell);
    if (suspects.length === 0) return;
    const links = suspects.flatMap((suspect) => [", ", suspect.link()]).slice(1);
    this.#show(cell,
      element("p", {}, element("strong", {}, "This is the book's code, but it depends on your code in ", ...links, "."),
        " If you set yours aside, it stays saved under its cell."),
      actions(this.#setAsideButton(cell, suspects)));
  }

  /** An edit that no longer declares a name isn't a dependency any more, so the book's version counts too. */
  #editsThatAffect(cell: LiveCell): LiveCell[] {
    const { cells } = this.notebook;
    const { needs, symbols } = this.notebook.nodeOf(cell);
    return cells.slice(0, cells.indexOf(cell)).filter((above) => above.isEdited && (
      needs.has(this.notebook.nodeOf(above))
      || above.data?.symbols.declares.some(({ name }) => symbols.uses.includes(name))));
  }

  async #offerRelease(cell: LiveCell): Promise<void> {
    if (!this.savedEarlier.includes(cell.key) || this.session.store !== this.session.saved) return;
    const { code } = cell;
    // The reader may stop the engine meanwhile.
    const release = await this.#releaseThatCompiles(cell).catch(() => undefined);
    if (!release || cell.code !== code) return;
    const offer = this.work.offer(release, [cell.key]);
    offer.append(this.#setAsideButton(cell, [cell]));
    this.#show(cell,
      element("p", {}, element("strong", {}, "This code fits an earlier version of the chapter."),
        " It doesn't compile here, because the cells above have changed. If you set it aside, it stays saved."),
      offer);
  }

  async #releaseThatCompiles(cell: LiveCell): Promise<ReleasedChapter | undefined> {
    const { cells } = this.notebook;
    const above = cells.slice(0, cells.indexOf(cell)).map(({ code }) => code);
    return this.#unfitting.has(cell) || await this.#compiles(above, cell) ? undefined : this.#tryReleases(cell);
  }

  async #tryReleases(cell: LiveCell): Promise<ReleasedChapter | undefined> {
    const { cells } = this.session;
    for (const release of rank(this.releases, cells)) {
      const above = codeAbove(release, workIn(release, cells, [cell.key]), cell.key);
      if (above && await this.#compiles(above, cell)) return release;
    }
    this.#unfitting.add(cell);
    return undefined;
  }

  async #compiles(above: string[], { code }: LiveCell): Promise<boolean> {
    const diagnostics = await this.notebook.engine.query("diagnose", { above, code });
    return diagnostics.every(({ severity }) => severity !== "error");
  }

  #setAsideButton(failed: LiveCell, cells: readonly LiveCell[]): HTMLButtonElement {
    return button("Set my code aside", () => {
      for (const cell of cells) this.session.update(cell.key, (work) => withChoice(work, baseOf(cell), cell.original));
      this.#clear(failed);
      failed.runButton.focus();
    });
  }

  #show(cell: LiveCell, ...content: Content[]): void {
    this.#clear(cell);
    const note = element("div", { className: "work-panel way-out", role: "status" }, ...content);
    this.#notes.set(cell, note);
    cell.tools.after(note);
  }

  #clear(cell: LiveCell): void {
    this.#notes.get(cell)?.remove();
    this.#notes.delete(cell);
  }
}
