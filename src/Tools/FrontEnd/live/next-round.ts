// Takes a reader who has won a game to the next one.
import { openAround } from "../dom";
import type { ControlPanel } from "../shared/controls/panel";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";

const follows = (later: Element, earlier: Element): boolean =>
  Boolean(earlier.compareDocumentPosition(later) & Node.DOCUMENT_POSITION_FOLLOWING);

const isOptional = ({ root }: LiveCell): boolean => root.closest(".deeper") !== null;

function hasGame({ root }: LiveCell): boolean {
  return [...root.querySelectorAll<ControlPanel>(":scope > .outputs > control-panel")].some(({ isGame }) => isGame);
}

/** The core path's last game leads nowhere, because the games under "Going deeper" are optional. */
export function nextRoundAfter(cell: LiveCell, { cells }: Notebook): (() => void) | undefined {
  const next = cells.slice(cells.indexOf(cell) + 1).find(hasGame);
  return next && isOptional(next) === isOptional(cell) ? () => goTo(next, cell) : undefined;
}

/** A round's story is under the last heading above it. */
function goTo(next: LiveCell, current: LiveCell): void {
  const headings = [...document.querySelectorAll<HTMLElement>("article .prose > :is(h2, h3, h4)")];
  const target = headings.findLast((each) => follows(each, current.root) && follows(next.root, each)) ?? next.root;
  openAround(target);
  // page/link-target.ts unfolds what hides it, and keeps it in view while charts are drawn.
  location.hash = target.id;
  target.scrollIntoView();
}
