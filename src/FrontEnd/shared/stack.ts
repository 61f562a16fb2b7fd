// Mirrors the engine's stack of executed cells, and decides how much of it the next run can reuse.
import type { CellNode } from "./graph";

export interface StackEntry {
  /** The cell as it was when it ran. */
  node: CellNode;
  /** The keys of the cells whose variables it changed. */
  mutated: readonly string[];
  failed: boolean;
  /** It stopped at something that browsers lack, so its functions exist but its variables may be unset. */
  unsupported: boolean;
}

export interface Plan {
  /** How many entries to keep. */
  keep: number;
  /** The cells to run, in order. The last one is the target. */
  cells: CellNode[];
  /** A discarded cell had side effects that only a new engine undoes. */
  restart: boolean;
}

/** Plans a run of `target` whose result equals that of a fresh run from top to bottom. */
export function planRun(stack: readonly StackEntry[], graph: readonly CellNode[], target: CellNode): Plan {
  const current = new Map(graph.map((node) => [node.key, node]));
  const isOutdated = ({ node, failed }: StackEntry): boolean =>
    failed || node.key === target.key || current.get(node.key)?.signature !== node.signature;
  const needed = graph.filter((node) => node === target || target.needs.has(node));

  let kept = discardFrom(stack, stack.findIndex(isOutdated));
  for (;;) {
    const cells = needed.filter(({ key }) => !kept.some(({ node }) => node.key === key));
    const blocker = kept.findIndex((entry) => cells.some((cell) => blocks(entry, current.get(entry.node.key)!, cell)));
    if (blocker >= 0) {
      kept = discardFrom(kept, blocker);
    } else if (stack.slice(kept.length).some(({ node }) => node.hasSideEffects)) {
      return { keep: 0, cells: needed, restart: true };
    } else {
      return { keep: kept.length, cells, restart: false };
    }
  }
}

/** Discards an entry and all later ones. A mutation can't be undone, so the cells that they changed go too. */
function discardFrom(stack: readonly StackEntry[], first: number): readonly StackEntry[] {
  if (first < 0) return stack;
  const mutated = new Set(stack.slice(first).flatMap((entry) => entry.mutated));
  const kept = stack.slice(0, first);
  return discardFrom(kept, kept.findIndex(({ node }) => mutated.has(node.key)));
}

/** Whether a cell that has already run is further down the page than `cell`, and could affect it. */
function blocks({ mutated }: StackEntry, ran: CellNode, cell: CellNode): boolean {
  if (ran.index < cell.index) return false;
  const names = new Set([...cell.symbols.uses, ...cell.symbols.declares.map(({ name }) => name)]);
  const usings = new Set([...cell.usings, ...cell.symbols.usings]);
  return ran.symbols.isGlobal
    || ran.hasSideEffects
    || cell.symbols.usesEverything
    || ran.symbols.declares.some(({ name }) => names.has(name))
    || [...ran.usings, ...ran.symbols.usings].some((name) => !usings.has(name))
    || [...cell.touches].some(({ key }) => mutated.includes(key));
}
