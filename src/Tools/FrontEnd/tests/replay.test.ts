import assert from "node:assert/strict";
import { test } from "node:test";
import { describePosition, parseReplay, type ReplayData, withoutReplay } from "../shared/debugger/replay";

const run = { version: 1, violation: 1, totalSteps: 1503, steps: [{ skipped: 0 }, { skipped: 1500 }] } as ReplayData;

test("a run is read only if it has this version and contains its violation", () => {
  assert.deepEqual(parseReplay(JSON.stringify(run)), run);
  assert.equal(parseReplay(JSON.stringify({ ...run, version: 2 })), undefined);
  assert.equal(parseReplay(JSON.stringify({ ...run, violation: 2 })), undefined);
  assert.equal(parseReplay("{"), undefined);
});

test("a step's position counts the events that are left out, and says so", () => {
  assert.equal(describePosition(run, 0), "Event 1 of 1,503");
  assert.equal(describePosition(run, 1), "Event 1,502 of 1,503, after 1,500 that aren't shown");
});

test("a report is saved without its run, and other outputs are saved as they are", () => {
  const report = "<div>Not right yet<failure-replay data-replay='{}'>\n<img></failure-replay></div>";
  assert.equal(withoutReplay(report), "<div>Not right yet<p>Check again to step through this run.</p></div>");
  assert.equal(withoutReplay("<div>Solved</div>"), "<div>Solved</div>");
});
