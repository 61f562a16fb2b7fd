import assert from "node:assert/strict";
import { test } from "node:test";
import { buildGraph, type CellNode } from "../shared/graph";
import { type CellFacts, Redraws } from "../shared/redraws";
import type { StackEntry } from "../shared/stack";
import { analyze, type Statement } from "./toy-language";

type Cells = Record<string, Statement[]>;

const call = (name: string): Statement => ({ op: "call", name });
const define = (name: string, ...body: Statement[]): Statement => ({ op: "function", name, body });
const BOOK: Cells = { rule: [define("Rule")], helper: [define("Draw", call("Rule"))], chart: [call("Draw")] };
const FIX: Cells = { rule: [define("Rule", { op: "read" })] };

function graphOf(cells: Cells): CellNode[] {
  const sources = Object.entries(cells).map(([key, code]) => ({ key, hash: JSON.stringify(code), symbols: analyze(code) }));
  return buildGraph(sources, () => []);
}

interface Situation {
  book?: Cells;
  /** Those that the reader has made besides the fix, and hasn't run. */
  edits?: Cells;
  facts?: Record<string, Partial<CellFacts>>;
  failed?: string;
}

/** Runs the fixed rule, and lists the cells that then run to redraw the chart. */
function redrawn({ book, edits, facts, failed }: Situation): string[] {
  const redraws = new Redraws();
  for (const node of graphOf({ ...BOOK, ...book })) redraws.approve(node);
  const graph = graphOf({ ...BOOK, ...book, ...FIX, ...edits });
  const stack: StackEntry[] = [{ node: graph[0]!, mutated: [], failed: failed === "rule", unsupported: false }];
  if (failed !== "rule") redraws.recordSuccess(graph[0]!);
  for (const node of graph.filter(({ key }) => key === failed)) redraws.recordStart(node);
  const plan = redraws.plan(stack, graph, ({ key }) =>
    ({ showsStaleResult: key === "chart", showsVerdict: false, hasControls: false, tags: [], ...facts?.[key] }));
  return plan?.cells.map(({ key }) => key) ?? [];
}

const SEARCHING: Cells = { helper: [define("Draw", call("Rule"), call("FaultSearch"))] };

test("a stale result on show redraws, after the cells that it needs", () => {
  assert.deepEqual(redrawn({}), ["helper", "chart"]);
});

test("a search in the same cell as a chart's helper doesn't hold the chart back", () => {
  const helper = [define("Draw", call("Rule")), define("Search", call("FaultSearch"))];

  assert.deepEqual(redrawn({ book: { helper } }), ["helper", "chart"]);
});

test("controls redraw even if they can start a search", () => {
  assert.deepEqual(redrawn({ book: SEARCHING, facts: { chart: { hasControls: true } } }), ["helper", "chart"]);
});

const LEFT_MARKED: Record<string, Situation> = {
  "is hidden or current": { facts: { chart: { showsStaleResult: false } } },
  "is a verdict": { facts: { chart: { showsVerdict: true } } },
  "is an exercise's": { facts: { chart: { tags: ["exercise"] } } },
  "is slow": { facts: { chart: { tags: ["hide-input", "takes-10-s"] } } },
  "needs a slow cell": { facts: { helper: { tags: ["takes-5-s"] } } },
  "calls a function that searches": { book: SEARCHING },
  "writes a file": { book: { chart: [call("Draw"), { op: "write" }] } },
  "has an edit that hasn't run": { edits: { chart: [call("Draw"), call("Draw")] } },
  "needs an edit that hasn't run": { edits: { helper: [define("Draw", call("Rule"), call("Rule"))] } },
  "uses a name that an unfinished edit has lost": { edits: { helper: [] } },
  "needs a fix that failed": { failed: "rule" },
  "needs a cell that failed or was stopped": { failed: "helper" },
};

for (const [reason, situation] of Object.entries(LEFT_MARKED)) {
  test(`a result doesn't redraw if it ${reason}`, () => assert.deepEqual(redrawn(situation), []));
}
