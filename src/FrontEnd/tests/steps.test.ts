import assert from "node:assert/strict";
import { test } from "node:test";
import type { SpaceTimeData } from "../contract";
import { causalPast, type Figure, spaceTimeDataOf, timelineOf } from "../page/stepper/steps";

// Names and labels contain the separators of the tooltips. The first arrow ends a rounding error after 0.3.
const data: SpaceTimeData = {
  version: 1,
  unit: "s",
  nodes: ["a → b", "b, c at 1", "c"],
  groups: [
    { trace: 1, kind: "message", labels: ["x:<br>", "y", "z"], undelivered: [{ index: 2, to: 0, reason: "lost" }] },
    { trace: 0, kind: "note", labels: ["got it"] },
  ],
};
const figure: Figure = {
  data: [
    { x: [0.3], y: [1] },
    {
      x: [0, 0.15, 0.1 + 0.2, null, 0.3, 600, 1200.5, null, 0.2, 0.3, 0.4, null],
      y: [0, 0.5, 1, null, 1, 1.5, 2, null, 2, 1.25, 0.5, null],
    },
  ],
  layout: { meta: { spaceTime: data } },
};

void test("a step is what one node does at one instant", () => {
  assert.deepEqual(timelineOf(figure, data).steps.map(({ time, node, actions }) => [time, node, ...actions]), [
    ["0 s", "a → b", "a → b → b, c at 1: x:<br>"],
    ["0.2 s", "c", "c → a → b: z (lost)"],
    ["0.3 s", "b, c at 1", "b, c at 1 receives x:<br> from a → b", "b, c at 1 logs: got it", "b, c at 1 → c: y"],
    ["1,200.5 s", "c", "c receives y from b, c at 1"],
  ]);
});

void test("the causal past is transitive and has only delivered messages", () => {
  const { steps, deliveries } = timelineOf(figure, data);
  assert.deepEqual(steps.map((step) => causalPast(deliveries, step).map(({ sent }) => sent.x)), [[], [], [0], [0.3, 0]]);
});

void test("a figure without the data, or with another version of it, has no stepper", () => {
  assert.equal(spaceTimeDataOf(figure), data);
  for (const layout of [{}, { meta: {} }, { meta: { spaceTime: { ...data, version: 2 } } }]) {
    assert.equal(spaceTimeDataOf({ ...figure, layout }), undefined);
  }
});
