import assert from "node:assert/strict";
import { test } from "node:test";
import { type Kind, toSteps } from "../present/steps";
import { formatRemaining } from "../present/timer";

interface Block {
  kind: Kind;
  name: string;
  height: number;
  parts?: Block[];
}

const block = (kind: Kind, name: string, height = 1): Block => ({ kind, name, height });

/** Lays blocks out on a screen that is 10 high. A result beside the text is in brackets. */
function layOut(...blocks: Block[]): string[] {
  const steps = toSteps(blocks, (step) => step.blocks.reduce((sum, { height }) => sum + height, 0) <= 10);
  return steps.map((step) => (step.beside ? `[${step.beside.name}] ` : "") + step.blocks.map(({ name }) => name).join(" "));
}

test("a heading starts a step and stays with what follows, however tall", () => {
  const steps = layOut(block("paragraph", "a"), block("heading", "h2"), block("heading", "h3"), block("code", "long", 30));
  assert.deepEqual(steps, ["a", "h2 h3 long"]);
});

test("a list is split only if it doesn't fit on a step of its own", () => {
  const list = (height: number): Block => ({
    ...block("text", "list", 3 * height), parts: ["x", "y", "z"].map((name) => block("text", name, height)),
  });
  assert.deepEqual(layOut(block("paragraph", "a", 5), list(3)), ["a", "list"]);
  assert.deepEqual(layOut(block("paragraph", "a", 5), list(4)), ["a x", "y z"]);
});

test("code takes its introduction along, unless that would leave a heading alone", () => {
  const rest = [block("paragraph", "intro", 3), block("folded", "helper", 0), block("code", "code", 7)];
  assert.deepEqual(layOut(block("paragraph", "a"), ...rest), ["a", "intro helper code"]);
  assert.deepEqual(layOut(block("heading", "h"), ...rest), ["h intro helper", "code"]);
});

test("a prediction's result comes after the vote, and again with its explanation", () => {
  const around = (result: Block): string[] =>
    layOut(block("code", "code"), block("poll", "vote"), result, block("answer", "answer"), block("paragraph", "why"));
  assert.deepEqual(around(block("output", "table")), ["code", "vote", "code table", "answer", "table why"]);
  assert.deepEqual(around(block("figure", "chart")), ["code", "vote", "chart", "answer", "[chart] why"]);
});

test("the timer counts down, and then counts the extra time", () => {
  assert.deepEqual([300_000, 299_001, 9000, 0, -999, -61_000].map(formatRemaining),
    ["5:00", "5:00", "0:09", "0:00", "0:00", "+1:01"]);
});
