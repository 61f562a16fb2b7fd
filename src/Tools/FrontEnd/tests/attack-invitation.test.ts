import assert from "node:assert/strict";
import { test } from "node:test";
import type { Spot } from "../shared/controls/attack/board";
import { invitation } from "../shared/controls/attack/invitation";

const spot = (kind: Spot["kind"], ...faults: string[]): Spot => ({
  kind, text: "", line: [0, 0, 1, 1], handle: null,
  offers: faults.map((fault) => ({ text: fault, pick: JSON.stringify([fault, "message", "", "Usual"]) })),
});

const CASES: [Spot[], string][] = [
  [[spot("arrow", "Delay")], "Click a circle, then choose to delay its message."],
  [[spot("arrow", "Delay"), spot("faint", "Loss", "Partition")],
    "Click a circle, then choose to lose or delay its message, or to cut its link."],
  [[spot("arrow", "Crash"), spot("bar", "Crash")], "Click a service, or a square on its line, to crash it."],
  [[spot("arrow", "Duplicate"), spot("bar", "Crash")],
    "Click a circle, then choose to repeat its message. Or click a service to crash it."],
];

for (const [spots, expected] of CASES) {
  void test(`the invitation is: ${expected}`, () => assert.equal(invitation({ spots }), expected));
}
