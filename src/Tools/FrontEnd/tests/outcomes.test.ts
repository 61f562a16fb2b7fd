import assert from "node:assert/strict";
import { test } from "node:test";
import { Moves } from "../shared/controls/moves";
import { legendOf, settingsOf } from "../shared/controls/outcomes";
import type { ControlInput, ControlState, Positions } from "../shared/controls/state";

function slider(name: string, max: number, label: string | undefined): ControlInput {
  const options = Array.from({ length: max }, (_, index) => `${index + 1}`);
  return { name, kind: "slider", options, start: max - 1, value: Math.min(Number(label ?? max), max) - 1 };
}

/** W's range depends on N, and the outcome spells out the setting. */
function run({ N, W, seed }: Positions, size = 2): ControlState {
  const n = slider("N", size, N);
  const inputs = [n, slider("W", n.value + 1, W), slider("seed", 2, seed)];
  const label = inputs.map(({ value }) => value + 1).join("");
  return { version: 1, inputs, goal: null, hasFailed: false, outcome: { label, kind: "safe", detail: "" } };
}

function create(size?: number) {
  const calls: string[] = [];
  const moves = new Moves(run({}, size), (read, showsOutputs) => {
    calls.push(showsOutputs ? "show" : "try");
    return Promise.resolve(run(read(), size));
  }, () => {});
  const map = (): string => settingsOf(moves.inputs).map((setting) => moves.outcomes.at(setting)?.label ?? "?").join();
  return { moves, calls, map };
}

test("Try all runs each untried setting once, and leaves the result alone", async () => {
  const { moves, calls, map } = create();
  await moves.set("W", 0, false);
  assert.equal(map(), "?,?,212,222");
  await moves.toggleSweep();
  assert.deepEqual([map(), calls.join(), moves.shown.outcome!.label],
    ["112,out of range,212,222", "show,try,try", "212"]);
});

test("each value of a third control has its own map", async () => {
  const { moves, map } = create();
  await moves.set("W", 0, false);
  await moves.set("seed", 0, false);
  assert.equal(map(), "?,?,211,?");
  await moves.set("seed", 1, false);
  assert.equal(map(), "?,?,212,222");
});

test("Stop keeps what has been found", async () => {
  const { moves, map } = create();
  await Promise.all([moves.toggleSweep(), moves.toggleSweep()]);
  assert.equal(map(), "112,?,?,222");
});

test("a move goes ahead of the rest of Try all", async () => {
  const { moves, calls } = create();
  await Promise.all([moves.toggleSweep(), moves.set("W", 0, false)]);
  assert.equal(calls.join(), "try,show,try");
});

test("an edit discards the run in progress too, and the current cell can then be run again", async () => {
  const { moves, map } = create();
  const sweep = moves.toggleSweep();
  moves.forget();
  await sweep;
  assert.equal(map(), "?,?,?,?");
  await moves.select(settingsOf(moves.inputs)[3]!);
  assert.equal(map(), "?,?,?,222");
});

test("a new run of the cell starts a new map", async () => {
  const { moves, map } = create();
  await moves.toggleSweep();
  await moves.restart(run({}));
  assert.equal(map(), "?,?,?,222");
});

test("Try all takes 256 settings, and refuses more", async () => {
  const panels = [create(16), create(17)];
  await Promise.all(panels.map(({ moves }) => moves.toggleSweep()));
  assert.deepEqual(panels.map(({ calls }) => calls.length), [255, 0]);
});

test("Reset restores a start that a shrunken range had cut off", async () => {
  const { moves } = create();
  await moves.set("N", 0, false);
  await moves.reset();
  assert.equal(moves.shown.outcome!.label, "222");
});

test("the legend names each symbol by its labels while they're few, and says what luck means", () => {
  const harms = ["1 lost", "2 lost", "3 lost"].map((label) => ({ label, kind: "harm" as const }));
  const lucky = { label: "agree", kind: "lucky" as const };
  const words = (...findings: Parameters<typeof legendOf>[0]): string => legendOf(findings).replace(/\s/g, " ");

  assert.equal(words(undefined, lucky, lucky, ...harms.slice(1)), "≈ agree, but only by luck ✘ 2 lost or 3 lost");
  assert.equal(words(...harms), "✘ harm");
});
