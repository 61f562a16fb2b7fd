// Chooses the cells that run unasked while the reader reads, so that a control's first move doesn't wait for them.
import type { CellNode } from "./graph";
import { planRun, positionOf, type StackEntry } from "./stack";

/**
 * Finds the next cell to run on top of the stack on the way to `target`. There is none if the target has run, if any
 * code but the course's own would run, or if it would cost something that the reader has run. See SECURITY.md.
 */
export function nextToPrepare<Node extends CellNode>(
  stack: readonly StackEntry[], graph: readonly Node[], target: Node, isCourseCode: (node: Node) => boolean,
): Node | undefined {
  if (positionOf(stack, target.key) >= 0) return undefined;
  const needed = graph.filter((node) => node === target || target.needs.has(node));
  if (!needed.every(isCourseCode)) return undefined;

  const { keep, retired, cells } = planRun(stack, graph, target);
  const discardsRuns = keep < stack.length || retired.some((position) => !stack[position]!.isRetired);
  return discardsRuns ? undefined : graph[cells[0]!.index];
}
