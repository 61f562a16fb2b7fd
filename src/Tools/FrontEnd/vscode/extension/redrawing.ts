// Tells shared/redraws.ts about a notebook's cells.
import type * as vscode from "vscode";
import type { CellFacts } from "../../shared/redraws";
import { markersOf } from "./cells";
import type { Dependencies, Node } from "./dependencies";
import { isPanel, isVerdict } from "./outputs";

/** Remembered, because an error takes a panel's place. */
const withControls = new WeakSet<vscode.NotebookCell>();

export function factsOf(dependencies: Dependencies, node: Node): CellFacts {
  const { cell } = node;
  if (cell.outputs.some(isPanel)) withControls.add(cell);
  return {
    // A cell that answers a prediction has no output until the reader runs it, so it's never stale before that.
    showsStaleResult: dependencies.isStale(node),
    showsVerdict: cell.outputs.some(isVerdict),
    hasControls: withControls.has(cell),
    tags: markersOf(cell).tags ?? [],
  };
}
