import assert from "node:assert/strict";
import { test } from "node:test";
import type { CellNode } from "../shared/graph";
import type { StackEntry } from "../shared/stack";
import { asRunOn, currentRunOf, isOutdated } from "../vscode/extension/on-top";

/** A helper and a check that needs it, at one version of the helper's code. */
function cellsAt(version: string): [CellNode, CellNode] {
  const helper = { key: "helper", signature: version, needs: new Set() } as CellNode;
  return [helper, { key: "check", signature: version, needs: new Set([helper]) } as CellNode];
}

function run(stack: StackEntry[], nodes: CellNode[], failed = false): StackEntry[] {
  for (const node of nodes) stack.push({ node: asRunOn(stack, node), mutated: [], failed, unsupported: false });
  return stack;
}

test("a result stays outdated until the edited cell has run without failing", () => {
  const stack = run([], cellsAt("old"));
  const [helper, check] = cellsAt("new");

  assert.equal(currentRunOf(stack, check), undefined);
  assert.ok(isOutdated(run(stack, [check]), check));
  run(stack, [helper], true);
  assert.ok(isOutdated(run(stack, [check]), check));
  assert.equal(currentRunOf(run(stack, [helper, check]), check), stack.at(-1));
});
