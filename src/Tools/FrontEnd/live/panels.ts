// Lets the page's control panels call their functions in the engine, and keep their ticks in the saved work.
import { element } from "../dom";
import type { Round } from "../saved-work/data/rounds";
import type { Session } from "../saved-work/live/session";
import type { ControlPanel } from "../shared/controls/panel";
import type { LiveCell } from "./cell";
import { nextRoundAfter } from "./next-round";
import type { Notebook } from "./notebook";
import type { Recordings } from "./recordings";
import type { Runner } from "./runner";

export const panelsOf = (cell: LiveCell): Element[] => [...cell.root.querySelectorAll(":scope > .outputs > control-panel")];

export function connectPanels(notebook: Notebook, runner: Runner, session: Session, recordings: Recordings): void {
  const cellOf = (panel: Element): LiveCell | undefined => notebook.cells.find((cell) => panelsOf(cell).includes(panel));
  const roundOf = (panel: Element): Round | undefined => {
    const cell = cellOf(panel);
    // A cell that the reader added can become any game.
    return cell?.data && { page: session.page, cell: cell.key, panel: panelsOf(cell).indexOf(panel) };
  };
  // The class is in page.js, which also works without the engine.
  (customElements.get("control-panel") as typeof ControlPanel).connect({
    canMove: (panel) => cellOf(panel) !== undefined,
    async move(panel, read) {
      const cell = cellOf(panel)!;
      const recorded = await recordings.find(cell, read);
      const innerHTML = recorded ?? await runner.move(cell, panelsOf(cell).indexOf(panel), read);
      return element("template", { innerHTML }).content.firstElementChild as HTMLElement;
    },
    nextRound(panel) {
      const cell = cellOf(panel);
      return cell && nextRoundAfter(cell, notebook);
    },
    stop: () => runner.stop(),
    adopt: (panel) => window.book.adopt(panel),
    isEdited: (panel) => Promise.resolve(notebook.editsBehind(cellOf(panel)!).length > 0),
    featsOf(panel) {
      const round = roundOf(panel);
      return round ? session.store.rounds.featsIn(round) : [];
    },
    saveFeat(panel, feat) {
      const round = roundOf(panel);
      if (round) session.store.rounds.add([{ ...round, feat }]);
    },
  });
  // A page's first load stays small, and a recording still arrives before the click.
  notebook.forEachCell((cell) => {
    for (const sign of ["pointerenter", "focusin"]) cell.root.addEventListener(sign, () => void recordings.load(cell));
  });
  session.onRefresh(() => {
    for (const panel of notebook.cells.flatMap(panelsOf)) (panel as ControlPanel).updateTick();
  });
  // Staleness is known only after an edit's event.
  const forgetStale = (): void => queueMicrotask(() => {
    const stale = notebook.cells.filter((cell) => notebook.isStale(cell));
    for (const panel of stale.flatMap(panelsOf)) (panel as ControlPanel).forget();
  });
  notebook.on("edit", forgetStale);
  notebook.on("remove", forgetStale);
  forgetStale();
}
