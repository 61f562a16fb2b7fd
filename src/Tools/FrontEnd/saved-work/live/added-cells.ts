// The reader's own cells: those added with a button, and the empty one after each open-ended task.
import type { TaskData } from "../../contract";
import { button, element } from "../../dom";
import type { LiveCell } from "../../live/cell";
import type { Editors } from "../../live/editors";
import type { Notebook } from "../../live/notebook";
import { byPosition, type CellWork, type Position } from "../data/model";
import { workButton } from "../ui";
import { discardWork } from "../undoing";
import type { Session } from "./session";

export class AddedCells {
  readonly #notebook: Notebook;
  readonly #editors: Editors;
  readonly #session: Session;
  readonly #positions = new Map<LiveCell, Position>();
  /** The elements that added cells can follow, by key. */
  readonly #anchors = new Map<string, Element>();
  readonly #taskKeys: Set<string>;

  constructor(notebook: Notebook, editors: Editors, session: Session, tasks: readonly TaskData[]) {
    this.#notebook = notebook;
    this.#editors = editors;
    this.#session = session;
    this.#taskKeys = new Set(tasks.map(({ key }) => key));
    for (const cell of notebook.cells) this.#anchors.set(cell.key, anchorOf(cell));
    notebook.forEachCell((cell) => this.#addButtons(cell));
    for (const { key, anchor } of tasks) {
      const text = textOfSection(anchor);
      if (!text) continue;
      this.#anchors.set(key, text);
      this.#insert(key, { after: key, order: 0 }).root.classList.add("task");
    }
    session.onRefresh(() => this.#sync());
  }

  /** Whether the page has a place for a cell at this position. */
  canPlace(position: Position | undefined): boolean {
    return position !== undefined && this.#anchors.has(position.after);
  }

  /** Undefined for the book's cells. */
  positionOf(cell: LiveCell): Position | undefined {
    return this.#positions.get(cell);
  }

  /** Adds a cell's position to its record. A task's cell is always there, so an empty one needs no record. */
  withPosition(cell: LiveCell, work: CellWork): CellWork {
    const isEmptyTask = this.#taskKeys.has(cell.key) && !work.edit && !work.alternatives;
    return { ...work, position: isEmptyTask ? undefined : this.positionOf(cell) };
  }

  #sync(): void {
    const { cells } = this.#session;
    for (const cell of [...this.#positions.keys()]) {
      if (cells.get(cell.key)?.position || this.#taskKeys.has(cell.key)) continue;
      this.#positions.delete(cell);
      this.#notebook.remove(cell);
    }
    for (const [key, { position }] of [...cells].sort(byPosition)) {
      if (this.canPlace(position) && !this.#find(key)) this.#insert(key, position!);
    }
  }

  #insert(key: string, position: Position): LiveCell {
    const previous = this.#following(position.after).findLast(([, { order }]) => order <= position.order)?.[0];
    const cell = this.#notebook.insertAfter(previous?.root ?? this.#anchors.get(position.after)!, key);
    this.#positions.set(cell, position);
    return cell;
  }

  #following(anchor: string): [LiveCell, Position][] {
    return [...this.#positions].filter(([, { after }]) => after === anchor).sort(([, a], [, b]) => a.order - b.order);
  }

  #find(key: string): LiveCell | undefined {
    return this.#notebook.cells.find((cell) => cell.key === key);
  }

  #addButtons(cell: LiveCell): void {
    if (!cell.data && !this.#taskKeys.has(cell.key)) {
      const properties = { className: "quiet delete-cell", ariaLabel: `Delete ${cell.name}` };
      cell.tools.append(workButton("Delete", () => this.#delete(cell), properties));
    }
    const properties = { className: "quiet add-cell", ariaLabel: `Add cell after ${cell.name}` };
    cell.tools.append(button("Add cell", () => this.#addAfter(cell), properties));
  }

  #addAfter(cell: LiveCell): void {
    if (window.book.askGuess(cell.root)) return cell.showStatus("Answer or skip the question first.");
    const { after, order } = this.#positions.get(cell) ?? { after: cell.key, order: 0 };
    const next = this.#following(after).find(([, other]) => other.order > order)?.[1].order;
    const position = { after, order: next === undefined ? order + 1 : (order + next) / 2 };
    // Random, so that cells from other tabs, files and links never collide.
    const key = `added-${crypto.getRandomValues(new BigUint64Array(1))[0]!.toString(36)}`;
    this.#session.update(key, () => ({ position }));
    void this.#editors.open(this.#insert(key, position), { focus: true });
  }

  #delete(cell: LiveCell): void {
    const { cells } = this.#notebook;
    cells[cells.indexOf(cell) - 1]?.tools.querySelector<HTMLElement>(".add-cell")?.focus();
    discardWork(this.#session.store, "Deleted a cell of yours", () => this.#session.update(cell.key, () => ({})));
  }
}

/** The heading of a folded subsection stands above the fold, apart from its text. */
function textOfSection(anchor: string): Element | null | undefined {
  const prose = document.getElementById(anchor)?.closest(".prose");
  return prose?.matches(".deeper > *") ? prose.nextElementSibling!.querySelector(".prose") : prose;
}

/** A question's folded answer must stay directly after its cell, so added cells go inside it. */
function anchorOf({ root }: LiveCell): Element {
  const answer = root.nextElementSibling;
  if (!answer?.matches(".folded:not([data-explains])")) return root;
  return answer.insertBefore(element("span", { hidden: true }), answer.firstChild);
}
