// Opens a shared link. Its code is only displayed until the reader asks to try it, and a trial has its own store.
// The one exception is a link that the playground in this browser has just handed over, which runs at once.
import { button, type Content, element } from "../../dom";
import type { LiveCell } from "../../live/cell";
import type { Notebook } from "../../live/notebook";
import type { Runner } from "../../live/runner";
import { Handoff } from "../data/handoff";
import { decodeLink, LinkError, type SharedCell } from "../data/link";
import { type CellWork, withSharedCode } from "../data/model";
import { Store } from "../data/store";
import { actions, addNotice, addTopPanel, codeBlock, workButton } from "../ui";
import { dismissUndoNotice } from "../undoing";
import type { AddedCells } from "./added-cells";
import { baseOf } from "./edits";
import type { Session } from "./session";

export class SharedCode {
  readonly #panel = addTopPanel("shared");
  readonly #notice = addNotice("trial");
  /** The cells being tried, as they came in the link. */
  #trying: readonly SharedCell[] | undefined;

  constructor(
    private readonly notebook: Notebook,
    private readonly runner: Runner,
    private readonly session: Session,
    private readonly added: AddedCells,
  ) {
    addEventListener("hashchange", () => void this.open());
    addEventListener("beforeunload", (event) => { if (this.#changedInTrial().length > 0) event.preventDefault(); });
  }

  /** Shows the link that the page was opened with, if any. See page/shared-links.ts. */
  async open(): Promise<void> {
    const link = (history.state as { sharedLink?: string } | null)?.sharedLink;
    if (link === undefined) return;
    const close = button("Dismiss", () => this.#closePanel());
    try {
      const cells = await decodeLink(link);
      const isOwn = new Handoff(this.session.saved.root).claim(link);
      if (isOwn && cells.every(({ position }) => this.added.canPlace(position))) this.#runOwn(cells);
      else this.#showPanel(...this.#preview(cells, close));
    } catch (error) {
      if (!(error instanceof LinkError)) throw error;
      this.#showPanel(element("p", { role: "alert" }, `${error.message} Your own work is unchanged.`), actions(close));
    }
  }

  #preview(cells: readonly SharedCell[], close: HTMLElement): Content[] {
    const usable = cells.filter((cell) => this.#bookCell(cell) ?? this.added.canPlace(cell.position));
    return [
      element("p", {}, element("strong", {}, "Someone shared this code with you."),
        " It isn't part of the book and hasn't run. Trying it doesn't change your saved work."),
      ...cells.flatMap((cell) => [element("p", {}, this.#caption(cell, usable.includes(cell))), codeBlock(cell.code)]),
      actions(...usable.length > 0 ? [workButton("Try it", () => this.#tryShared(usable))] : [], close),
    ];
  }

  #caption(shared: SharedCell, isUsable: boolean): string {
    const cell = this.#bookCell(shared);
    if (!cell) return isUsable ? "A cell that they added:" : "A cell that this edition of the chapter doesn't have:";
    const isSameEdition = shared.base === baseOf(cell).hash;
    return `Their version of ${cell.name.toLowerCase()}${isSameEdition ? "" : ", from another edition of the book"}:`;
  }

  #bookCell({ key }: SharedCell): LiveCell | undefined {
    return this.notebook.cells.find((cell) => cell.data && cell.key === key);
  }

  #tryShared(cells: readonly SharedCell[]): void {
    this.#start(cells, "You're trying someone else's code.",
      "It runs when you choose Run. Your own code is safe, and this code isn't saved.");
  }

  #runOwn(cells: readonly SharedCell[]): void {
    const cell = this.#start(cells, "This is your run from the playground.", "You can edit it and run it again.")!;
    cell.root.classList.add("own-run");
    let isFirstResult = true;
    this.notebook.on("result", (finished) => {
      if (finished !== cell || !isFirstResult) return;
      isFirstResult = false;
      // The code is longer than the window, so the chart would be out of sight.
      cell.tools.scrollIntoView({ block: "start" });
    });
    this.runner.run(cell);
  }

  /** Returns the link's last cell. */
  #start(cells: readonly SharedCell[], title: string, explanation: string): LiveCell | undefined {
    if (this.#trying) this.#end(false);
    const trial = new Store(undefined, this.session.saved.root);
    for (const shared of cells) {
      const cell = this.#bookCell(shared);
      const edit = { code: shared.code, base: cell ? baseOf(cell) : { hash: "", code: "" } };
      trial.update(this.session.page, shared.key, () => ({ edit, position: cell ? undefined : shared.position }));
    }
    this.#switchTo(trial, cells);
    this.#closePanel();
    this.#notice.replaceChildren(
      element("p", {}, element("strong", {}, title), ` ${explanation}`),
      actions(workButton("Back to my work", () => this.#end(false)), workButton("Keep a copy", () => this.#end(true))));
    const target = this.notebook.cells.find(({ key }) => key === cells.at(-1)!.key);
    if (target) goTo(target);
    return target;
  }

  /** Code that the reader changed during the trial is always kept, next to their own. */
  #end(keepsEverything: boolean): void {
    const { saved, page, cells } = this.session;
    for (const [key, { edit, position }] of keepsEverything ? cells : this.#changedInTrial()) {
      if (!edit) continue;
      saved.update(page, key, (work) => withSharedCode(work, edit, position));
    }
    const first = this.notebook.cells.find(({ root }) => root.classList.contains("from-link"));
    this.#switchTo(undefined, undefined);
    if (first?.root.isConnected) first.runButton.focus();
  }

  #changedInTrial(): [string, CellWork][] {
    const shared = this.#trying;
    if (!shared) return [];
    return [...this.session.cells].filter(([key, { edit }]) =>
      edit && !shared.some((cell) => cell.key === key && cell.code === edit.code));
  }

  #switchTo(trial: Store | undefined, cells: readonly SharedCell[] | undefined): void {
    // Cancels queued runs, and gives the other side a fresh engine with its own progress.
    this.runner.stop();
    dismissUndoNotice();
    this.#trying = cells;
    this.#notice.hidden = !trial;
    this.#notice.replaceChildren();
    this.session.useTrial(trial);
    for (const { root, key } of this.notebook.cells) {
      root.classList.toggle("from-link", cells?.some((shared) => shared.key === key) ?? false);
    }
  }

  #showPanel(...content: Content[]): void {
    this.#panel.replaceChildren(...content);
    this.#panel.hidden = false;
    this.#panel.focus();
  }

  #closePanel(): void {
    this.#panel.hidden = true;
    history.replaceState({ ...history.state as object, sharedLink: undefined }, "");
  }
}

/** By way of the URL, which unfolds a cell that is behind a question. */
function goTo(cell: LiveCell): void {
  addEventListener("hashchange", () => cell.runButton.focus(), { once: true });
  location.hash = cell.root.id;
}
