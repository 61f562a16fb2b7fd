import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Moves } from "../shared/controls/moves";
import { type ControlState, readState } from "../shared/controls/state";

function stateAt(value: number, { options = ["0", "1", "2", "3"], start = 0 } = {}): ControlState {
  return { version: 1, inputs: [{ name: "x", kind: "slider", options, start, value }], goal: null, hasFailed: false };
}

/** A panel whose calls end when the test says so. */
function create() {
  const sent: number[] = [];
  let pending: { resolve(state: ControlState): void; reject(error: Error): void };
  let time = 0;
  const call = (read: () => Record<string, string>) => new Promise<ControlState>((resolve, reject) => {
    sent.push(Number(read().x));
    pending = { resolve, reject };
  });
  const moves = new Moves(stateAt(0), call, () => {}, () => time);
  const finish = (milliseconds = 10, state: ControlState | Error = stateAt(sent.at(-1)!)) => {
    time += milliseconds;
    if (state instanceof Error) pending.reject(state);
    else pending.resolve(state);
    return setImmediate();
  };
  return { moves, sent, finish };
}

test("skips the values that the reader has passed, and isn't current until the newest has run", async () => {
  const { moves, sent, finish } = create();
  for (const value of [1, 2, 3]) void moves.set("x", value, true);
  await finish();
  assert.deepEqual([moves.isCurrent, moves.inputs[0]!.value], [false, 3]);
  await finish();
  assert.deepEqual([moves.isCurrent, sent], [true, [1, 3]]);
});

test("a slow function waits for the release", async () => {
  const { moves, sent, finish } = create();
  void moves.set("x", 1, true);
  await finish(2000);
  void moves.set("x", 2, true);
  assert.deepEqual([moves.isCurrent, sent], [false, [1]]);
  void moves.set("x", 2, false);
  assert.deepEqual(sent, [1, 2]);
});

test("a stopped call isn't repeated until a control moves", async () => {
  const { moves, sent, finish } = create();
  void moves.set("x", 1, false);
  await finish(10, new Error("Stopped."));
  void moves.set("x", 1, false);
  assert.deepEqual([moves.isCurrent, moves.problem, sent], [false, "Stopped.", [1]]);
  await moves.reset();
  assert.deepEqual([moves.isCurrent, moves.problem], [true, undefined]);
});

test("follows a range that has shrunk", async () => {
  const { moves, sent, finish } = create();
  void moves.set("x", 3, false);
  await finish(10, stateAt(1, { options: ["0", "1"] }));
  assert.deepEqual([moves.isCurrent, moves.inputs[0]!.value, sent], [true, 1, [3]]);
});

test("a new run of the cell keeps the reader's value, unless the start was edited", async () => {
  const { moves, sent, finish } = create();
  void moves.set("x", 2, false);
  await finish();
  void moves.restart(stateAt(0, { options: ["0", "2", "4"] }));
  assert.deepEqual(sent, [2, 2]);
  await finish();
  await moves.restart(stateAt(3, { start: 3 }));
  assert.deepEqual([moves.isCurrent, moves.inputs[0]!.value], [true, 3]);
});

test("reads only a complete state of this version", () => {
  assert.deepEqual(readState(JSON.stringify(stateAt(1))), stateAt(1));
  for (const other of [{ ...stateAt(1), version: 2 }, stateAt(9), { version: 1 }, null]) {
    assert.equal(readState(JSON.stringify(other)), undefined);
  }
});
