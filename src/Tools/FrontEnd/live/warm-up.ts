// Runs the cells behind the next controls while the reader reads, so that their first move doesn't wait for C#.
import { isTouchDevice } from "../browser";
import type { LiveCell } from "./cell";
import { Stopped } from "./engine";
import type { Notebook } from "./notebook";
import { panelsOf } from "./panels";
import type { Runner } from "./runner";

/** The engine has one thread, so it has to be left free while the reader is using it. */
const QUIET_MS = 3000;
/** Long enough for the page's own charts, and for a visitor who leaves at once. */
const FIRST_DELAY_MS = 1000;
/** The next controls are always prepared, and others when they are this many screens away. */
const SCREENS_AHEAD = 4;

/** @param upcoming Lists the cells whose controls the reader will use next. */
export function prepareControls(notebook: Notebook, runner: Runner, upcoming: () => LiveCell[]): void {
  const savesData = (navigator as { connection?: { saveData?: boolean } }).connection?.saveData
    ?? matchMedia("(prefers-reduced-data: reduce)").matches;
  // Only the course's own code may run unasked. See SECURITY.md.
  if (!notebook.data.isCourseCode || savesData || isTouchDevice() || !notebook.cells.some(hasControls)) return;

  let usedAt = -Infinity;
  let isWorking = false;
  for (const use of ["input", "cellresult", "controlresult"]) document.addEventListener(use, () => { usedAt = performance.now(); }, true);
  const step = async (): Promise<boolean> => {
    if (document.hidden || performance.now() - usedAt < QUIET_MS) return false;
    for (const cell of upcoming()) if (await runner.prepare(cell)) return true;
    return false;
  };
  const work = async (): Promise<void> => {
    if (isWorking) return;
    isWorking = true;
    try {
      while (await step());
    } catch (error) {
      // A failure is reported when the reader moves a control.
      if (!(error instanceof Stopped)) clearInterval(timer);
    }
    isWorking = false;
  };
  const timer = setInterval(() => void work(), FIRST_DELAY_MS);
}

const hasControls = (cell: LiveCell): boolean => panelsOf(cell).length > 0;

export function upcomingInText(notebook: Notebook): LiveCell[] {
  const unread = notebook.cells.filter((cell) =>
    hasControls(cell) && !cell.root.closest("details:not([open])") && placeOf(cell).bottom >= 0);
  // The reader may move those in view at any moment.
  const inView = unread.filter((cell) => cell.root.checkVisibility() && placeOf(cell).top < innerHeight);
  return inView.length > 0 ? inView : unread.filter((cell, index) => index === 0 || placeOf(cell).top < SCREENS_AHEAD * innerHeight);
}

/** A cell that a prediction hides will appear after whatever is visible before it. */
function placeOf(cell: LiveCell): DOMRect {
  let place: Element = cell.root;
  while (!place.checkVisibility() && place.parentElement) place = place.previousElementSibling ?? place.parentElement;
  return place.getBoundingClientRect();
}
