// Says under a failed cell when the cause may be the reader's saved code, and offers a way out.
import { type Content, element } from "../dom";
import { withChoice } from "../saved-work/data/model";
import { baseOf } from "../saved-work/live/edits";
import type { Session } from "../saved-work/live/session";
import { actions, workButton } from "../saved-work/ui";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";

/** Call it as the page opens, while the only edits are those from earlier visits. */
export function offerWayOut(notebook: Notebook, session: Session): void {
  const savedEarlier = [...session.cells].filter(([, { edit }]) => edit).map(([key]) => key);
  const wayOut = new WayOut(notebook, session, savedEarlier);
  notebook.on("result", (cell, { ok, unsupported }) => {
    wayOut.clear(cell);
    if (!ok && !unsupported) wayOut.explainFailure(cell);
  });
  notebook.on("edit", () => wayOut.clearAll());
}

class WayOut {
  readonly #notes = new Map<LiveCell, HTMLElement>();

  /** @param savedEarlier The keys of the cells that had saved code when the page opened. */
  constructor(
    private readonly notebook: Notebook,
    private readonly session: Session,
    private readonly savedEarlier: readonly string[],
  ) {}

  explainFailure(cell: LiveCell): void {
    if (cell.isEdited) void this.#blameEdition(cell);
    else this.#blameEditsAbove(cell);
  }

  clear(cell: LiveCell): void {
    this.#notes.get(cell)?.remove();
    this.#notes.delete(cell);
  }

  clearAll(): void {
    for (const cell of this.#notes.keys()) this.clear(cell);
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

  async #blameEdition(cell: LiveCell): Promise<void> {
    if (!this.savedEarlier.includes(cell.key) || this.session.store !== this.session.saved) return;
    const { code } = cell;
    const { cells } = this.notebook;
    const above = cells.slice(0, cells.indexOf(cell)).map((each) => each.code);
    // The reader may stop the engine meanwhile.
    if (await this.#compiles(above, cell).catch(() => true) || cell.code !== code) return;
    this.#show(cell,
      element("p", {}, element("strong", {}, "Your saved code doesn't compile."),
        " It may be from an earlier edition of the chapter. If you set it aside, it stays saved."),
      actions(this.#setAsideButton(cell, [cell])));
  }

  async #compiles(above: string[], { code }: LiveCell): Promise<boolean> {
    const diagnostics = await this.notebook.engine.query("diagnose", { above, code });
    return diagnostics.every(({ severity }) => severity !== "error");
  }

  #setAsideButton(failed: LiveCell, cells: readonly LiveCell[]): HTMLButtonElement {
    return workButton("Set my code aside", () => {
      for (const cell of cells) this.session.update(cell.key, (work) => withChoice(work, baseOf(cell), cell.original));
      this.clear(failed);
      failed.runButton.focus();
    });
  }

  #show(cell: LiveCell, ...content: Content[]): void {
    this.clear(cell);
    const note = element("div", { className: "work-panel way-out", role: "status" }, ...content);
    this.#notes.set(cell, note);
    cell.tools.after(note);
  }
}
