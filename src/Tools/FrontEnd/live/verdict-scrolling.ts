// Brings the verdict of a check, a fault search or a round into view, because its code can fill a laptop's window.
import type { ExerciseSummary } from "../contract";
import type { ControlPanel } from "../shared/controls/panel";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";
import { panelsOf } from "./panels";

/** A reader who scrolls up by more than this has gone back to the text. */
const NUDGE_PX = 100;

const isPresenting = (): boolean => document.documentElement.dataset.view === "presenter";

export class VerdictScrolling {
  #awaited: { cell: LiveCell; hasMovedOn(): boolean } | undefined;

  constructor(private readonly notebook: Notebook, private readonly exercises: readonly ExerciseSummary[]) {
    notebook.on("result", (cell) => {
      const awaited = this.#awaited;
      if (awaited?.cell !== cell) return;
      this.#awaited = undefined;
      if (cell.isQueued && !awaited.hasMovedOn()) void this.#showOnceDrawn(cell);
    });
  }

  /** Whether the page scrolls to this cell's result. The presenter view turns to results by itself. */
  appliesTo({ key, outputs }: LiveCell): boolean {
    const awaitsGuess = outputs.classList.contains("folded");
    if (isPresenting() || awaitsGuess) return false;
    const isExercise = this.exercises.some(({ cell }) => cell === key);
    return isExercise || verdictIn(outputs) !== undefined;
  }

  /** Call it when the reader has run a cell, once the focus is where it will stay. */
  follow(cell: LiveCell): void {
    // Any cell may turn out to end with a search.
    this.#awaited = { cell, hasMovedOn: watchReader(cell) };
  }

  async #showOnceDrawn(cell: LiveCell): Promise<void> {
    // The last outputs reach the page after the result, and a picture has no height until it's decoded.
    await new Promise(requestAnimationFrame);
    await Promise.allSettled([...cell.outputs.querySelectorAll("img")].map((image) => image.decode()));
    if (this.appliesTo(cell)) showVerdict(cell);
    else if (!isPresenting()) this.#gameOf(cell)?.showVerdict();
  }

  /** Finds a cell's own panel with a goal. A round's design has no result, so the next cell's panel judges it. */
  #gameOf(cell: LiveCell): ControlPanel | undefined {
    const { cells } = this.notebook;
    const judge = cell.outputs.childElementCount > 0 ? cell : cells[cells.indexOf(cell) + 1];
    const panels = judge ? panelsOf(judge) as ControlPanel[] : [];
    return panels.find((panel) => panel.isGame && panel.checkVisibility());
  }
}

/** Returns a function that tells whether the reader has since turned to something other than the cell's result. */
function watchReader(cell: LiveCell): () => boolean {
  const before = { box: cell.root.getBoundingClientRect(), focus: document.activeElement, hash: cell.hash };
  return () => {
    const { top, bottom } = cell.root.getBoundingClientRect();
    const hasGoneBack = top > before.box.top + NUDGE_PX;
    // Shift+Enter may already have left the cell above the window.
    const hasReadOn = bottom < Math.min(0, before.box.bottom - NUDGE_PX);
    return hasGoneBack || hasReadOn || document.activeElement !== before.focus || cell.hash !== before.hash;
  };
}

function verdictIn(outputs: Element): Element | undefined {
  return [...outputs.querySelectorAll(":scope > .out-html:has(> [role=status])")].at(-1);
}

/** Scrolls just far enough to show a result, so that some code stays in view. A tall one shows its top. */
function showVerdict({ outputs }: LiveCell): void {
  const verdict = verdictIn(outputs) ?? outputs.lastElementChild;
  if (!verdict) return;
  verdict.scrollIntoView({ block: "nearest" });
  const headerPx = parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop);
  const isTopHidden = verdict.getBoundingClientRect().top < headerPx;
  if (isTopHidden) verdict.scrollIntoView({ block: "start" });

  const above = verdict.previousElementSibling;
  if (!above?.matches(".chart")) return;
  above.scrollIntoView({ block: "nearest" });
  // In a short window, the verdict's message matters more than the top of its chart.
  verdict.querySelector("[role=status] > div")?.scrollIntoView({ block: "nearest" });
}
