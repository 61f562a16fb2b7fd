import assert from "node:assert/strict";
import { test } from "node:test";
import type { CellSymbols } from "../contract";
import { buildGraph, type SourceCell } from "../shared/graph";
import { baselineOf } from "../vscode/extension/baseline";

const symbols = { declares: [], uses: [], usings: [] } as unknown as CellSymbols;
const cellWith = (code: string): SourceCell => ({ key: "chart", hash: code, symbols });
const signatureOf = (code: string): string => buildGraph([cellWith(code)], () => undefined)[0]!.signature;
const published = [{ ...cellWith("published"), mutates: ["setup"] }];

test("an output that came with the course is from the published code, even if the cell was edited", () => {
  const { outputs } = baselineOf(published, [{ ...cellWith("edited"), hasRun: false }], new Map());

  assert.equal(outputs.get("chart"), signatureOf("published"));
});

test("an output of the reader's own run, or in their own notebook, fits the code in the file", () => {
  const ownRun = baselineOf(published, [{ ...cellWith("edited"), hasRun: true }], new Map());
  const ownNotebook = baselineOf([], [{ ...cellWith("edited"), hasRun: false }], new Map());

  assert.equal(ownRun.outputs.get("chart"), signatureOf("edited"));
  assert.equal(ownNotebook.outputs.get("chart"), signatureOf("edited"));
});

test("the published run's mutations apply only to the published code", () => {
  const { mutations } = baselineOf(published, [{ ...cellWith("edited"), hasRun: true }], new Map());

  assert.deepEqual([...mutations], [[signatureOf("published"), ["setup"]]]);
});
