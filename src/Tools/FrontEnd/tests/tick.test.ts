import assert from "node:assert/strict";
import { test } from "node:test";
import { hasTick } from "../saved-work/data/tick";

test("a tick takes the whole core path, or a whole set that earned it in a release", () => {
  const isTicked = (...solved: string[]) => hasTick(["8.3", "8.4"], [["8.2", "8.3"]], solved);

  assert.ok(isTicked("8.3", "8.4"));
  assert.ok(isTicked("8.2", "8.3"));
  assert.ok(!isTicked("8.2", "8.4"));
});

test("a notebook without exercises has no tick", () => {
  assert.ok(!hasTick([], [], ["8.2"]));
});
