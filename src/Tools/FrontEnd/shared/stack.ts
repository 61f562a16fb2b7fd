// Mirrors the engine's stack of executed cells, and decides how much of it the next run can reuse.
import { type CellNode, codeOf } from "./graph";

/** Retired entries keep their variables alive, so only this many may stay. */
const MAX_RETIRED = 12;

export interface StackEntry {
  /** The cell as it was when it ran. */
  node: CellNode;
  /** The keys of the cells whose variables it changed. */
  mutated: readonly string[];
  failed: boolean;
  /** It stopped at something that browsers lack, so its functions exist but its variables may be unset. */
  unsupported: boolean;
  /** The IDs of its controls. */
  controls?: readonly string[] | undefined;
  /** One of its controls has moved, so what it mutated may differ from a fresh run. */
  hasMoved?: boolean;
  /** No cell may use it any more. It stays on the stack only because later entries are still good. */
  isRetired?: boolean;
}

export interface Plan {
  /** How many entries to keep. */
  keep: number;
  /** The positions among those that are retired. */
  retired: number[];
  /** The cells to run, in order. The last one is the target. */
  cells: CellNode[];
  /** A discarded cell had side effects that only a new engine undoes. */
  restart: boolean;
}

/** Plans a run of `target` whose result equals that of a fresh run from top to bottom. */
export function planRun(stack: readonly StackEntry[], graph: readonly CellNode[], target: CellNode): Plan {
  const current = new Map(graph.map((node) => [node.key, node]));
  const isOutdated = ({ node, failed, isRetired, hasMoved, mutated }: StackEntry): boolean =>
    failed || isRetired === true || (hasMoved === true && mutated.length > 0)
    || node.key === target.key || current.get(node.key)?.signature !== node.signature;
  const needed = graph.filter((node) => node === target || target.needs.has(node));

  const gone = new Set(stack.filter(isOutdated));
  for (let keep = stack.length; ;) {
    retireDependents(stack, gone);
    while (keep > 0 && gone.has(stack[keep - 1]!)) keep--;
    const live = stack.filter((entry) => !gone.has(entry));
    const retired = [...stack.keys()].filter((position) => position < keep && gone.has(stack[position]!));
    const cells = needed.filter(({ key }) => !live.some(({ node }) => node.key === key));
    const blocker = live.find((entry) => cells.some((cell) => blocks(entry, current.get(entry.node.key)!, cell)));
    const cut = retired.find((position) => retired.length > MAX_RETIRED
      || showsThrough(stack[position]!.node, stack.slice(position).filter((entry) => !gone.has(entry)), cells));
    if (blocker) gone.add(blocker);
    else if (cut !== undefined) stack.slice(cut).forEach((entry) => gone.add(entry));
    else if ([...gone].some(({ node }) => node.hasSideEffects)) return { keep: 0, retired: [], cells: needed, restart: true };
    else return { keep, retired, cells, restart: false };
  }
}

/** Changes the mirror to what the engine's stack will be when the plan's first cell starts. */
export function applyPlan(stack: StackEntry[], { keep, retired }: Plan): void {
  stack.length = keep;
  for (const position of retired) stack[position]!.isRetired = true;
}

/** Finds the latest run of a cell, or returns -1. */
export function positionOf(stack: readonly StackEntry[], key: string): number {
  return stack.findLastIndex(({ node }) => node.key === key);
}

/** Finds a cell's run if its controls would still give what they did then, because nothing has changed under them. */
export function intactRunOf(stack: readonly StackEntry[], { key, signature, touches }: CellNode): StackEntry | undefined {
  const position = positionOf(stack, key);
  const entry = stack[position];
  const reachable = [key, ...[...touches].map((node) => node.key)];
  const isChanged = stack.slice(position + 1).some(({ mutated }) => mutated.some((other) => reachable.includes(other)));
  return entry?.node.signature === signature && !entry.isRetired && !isChanged ? entry : undefined;
}

/** Adds the entries that were built on those that go. A mutation can't be undone, so the ones that they changed go too. */
function retireDependents(stack: readonly StackEntry[], gone: Set<StackEntry>): void {
  const below = (entry: StackEntry, key: string): StackEntry | undefined =>
    stack.slice(0, stack.indexOf(entry)).findLast(({ node }) => node.key === key);
  // A set's iteration includes what is added to it meanwhile.
  for (const entry of gone) {
    for (const key of entry.mutated) gone.add(below(entry, key) ?? entry);
    for (const later of stack.slice(stack.indexOf(entry))) {
      if ([...later.node.needs].some(({ key }) => key === entry.node.key && below(later, key) === entry)) gone.add(later);
    }
  }
}

/** Whether any of these cells could still see a retired one, although `above` and the cells before it come later. */
function showsThrough(retired: CellNode, above: readonly StackEntry[], cells: readonly CellNode[]): boolean {
  return cells.some((cell, index) => {
    const later = [...above.map(({ node }) => node), ...cells.slice(0, index + 1)];
    // Functions and types can be overloaded, so only the same declarations are sure to hide them.
    const isRepeated = later.some((node) => node.key === retired.key && codeOf(node) === codeOf(retired));
    const isHidden = (name: string): boolean => later.some(({ symbols }) =>
      symbols.declares.some((other) => other.name === name && other.kind === "variable"));
    return seesAll(cell, retired) || (!isRepeated && retired.symbols.declares.some(({ name, kind }) =>
      cell.symbols.uses.includes(name) && !(kind === "variable" && isHidden(name))));
  });
}

/** Whether a cell is affected by one that has run, whichever names it uses. */
function seesAll(cell: CellNode, ran: CellNode): boolean {
  const usings = new Set([...cell.usings, ...cell.symbols.usings]);
  return ran.symbols.isGlobal || cell.symbols.usesEverything
    || [...ran.usings, ...ran.symbols.usings].some((name) => !usings.has(name));
}

/** Whether a cell that has already run is further down the page than `cell`, and could affect it. */
function blocks({ mutated }: StackEntry, ran: CellNode, cell: CellNode): boolean {
  if (ran.index < cell.index) return false;
  const names = new Set([...cell.symbols.uses, ...cell.symbols.declares.map(({ name }) => name)]);
  return seesAll(cell, ran)
    || ran.hasSideEffects
    || ran.symbols.declares.some(({ name }) => names.has(name))
    || [...cell.touches].some(({ key }) => mutated.includes(key));
}
