import assert from "node:assert/strict";
import { test } from "node:test";
import type { Declaration } from "../contract";
import { buildGraph, type CellNode, type SourceCell } from "../shared/graph";
import { nextToPrepare } from "../shared/preparing";
import type { StackEntry } from "../shared/stack";

function cell(key: string, uses: string[] = []): SourceCell {
  const declares: Declaration[] = [{ name: key, kind: "function", hasState: false, uses, hasSideEffects: false }];
  const symbols = { declares, uses, usings: [], isGlobal: false, usesEverything: false, hasSideEffects: false };
  return { key, hash: key, symbols };
}

const graph = buildGraph([cell("design"), cell("unrelated"), cell("attack", ["design"])], () => []);
const [design, unrelated, attack] = graph as [CellNode, CellNode, CellNode];
const ran = (node: CellNode): StackEntry => ({ node, mutated: [], failed: false, unsupported: false });
const unedited = (): boolean => true;

test("the cells that a control needs are prepared in order, and once", () => {
  assert.equal(nextToPrepare([], graph, attack, unedited), design);
  assert.equal(nextToPrepare([ran(design)], graph, attack, unedited), attack);
  assert.equal(nextToPrepare([ran(design), ran(attack)], graph, attack, unedited), undefined);
});

test("an edit stops the preparation only if the control needs that cell", () => {
  assert.equal(nextToPrepare([], graph, attack, (node) => node !== design), undefined);
  assert.equal(nextToPrepare([], graph, attack, (node) => node !== attack), undefined);
  assert.equal(nextToPrepare([], graph, attack, (node) => node !== unrelated), design);
});

test("nothing is prepared at the cost of a cell that has run", () => {
  const outdated = ran({ ...unrelated, signature: "before an edit" });

  assert.equal(nextToPrepare([outdated], graph, attack, unedited), undefined);
});
