// Tells shared/redraws.ts about the page's cells.
import type { CellFacts } from "../shared/redraws";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";

export function factsOf(notebook: Notebook, cell: LiveCell): CellFacts {
  const outputs = cell.root.querySelector(":scope > .outputs");
  const has = (selector: string): boolean => Boolean(outputs?.querySelector(`:scope > ${selector}`));
  // A prediction, a closed section and the presenter view's other steps all hide their results.
  const isOnShow = has("*") && outputs!.checkVisibility();
  return {
    showsStaleResult: isOnShow && notebook.isStale(cell),
    showsVerdict: has(".out-html > [role=status]"),
    hasControls: has("control-panel") || cell.originalOutputs.includes("<control-panel"),
    tags: notebook.tagsOf(cell),
  };
}
