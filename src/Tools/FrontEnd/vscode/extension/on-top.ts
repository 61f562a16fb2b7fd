// Tracks outdated code in a notebook whose cells run on top of each other, where the engine never forgets a run.
import type { CellNode } from "../../shared/graph";
import type { StackEntry } from "../../shared/stack";

// A run that fails leaves the previous one's declarations in place.
const lastRunOf = (stack: readonly StackEntry[], { key }: CellNode): StackEntry | undefined =>
  stack.findLast(({ node, failed }) => node.key === key && !failed);

/** Whether the engine holds an earlier version of a cell, or one that was built on earlier code. */
export function isOutdated(stack: readonly StackEntry[], node: CellNode): boolean {
  return (lastRunOf(stack, node)?.node ?? node).signature !== node.signature;
}

/** Finds a cell's run, unless it's outdated. */
export function currentRunOf(stack: readonly StackEntry[], node: CellNode): StackEntry | undefined {
  return isOutdated(stack, node) ? undefined : lastRunOf(stack, node);
}

/** A cell that is about to use outdated code loses its signature, so that its result never counts as current. */
export function asRunOn<Node extends CellNode>(stack: readonly StackEntry[], node: Node): Node {
  return [...node.needs].some((needed) => isOutdated(stack, needed)) ? { ...node, signature: "outdated" } : node;
}
