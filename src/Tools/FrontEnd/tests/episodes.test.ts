import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import type { NearMiss, Screen } from "../episode/contract";
import { explainMiss } from "../episode/near-miss";
import { resumeAt } from "../episode/progress";
import { keyOf, type Recording, resultOf } from "../live/recordings";
import { attackAt, type ControlState, OUTCOME_ONLY, positionsOf, VERDICT_ONLY } from "../shared/controls/state";

interface Cell {
  id: string;
  metadata: { episode?: { round?: { misses?: NearMiss[] } } };
}

const NOTEBOOKS = new URL("../../../../notebooks/", import.meta.url);
const ENTITIES: Record<string, string> = { quot: '"', amp: "&", lt: "<", gt: ">", "#39": "'" };

function stateIn(html: string): ControlState {
  const json = html.split('"')[1]!.replace(/&(\w+|#39);/g, (_, name: string) => ENTITIES[name]!);
  return JSON.parse(json) as ControlState;
}

const isWon = ({ goal, attack }: ControlState): boolean => goal?.isMet === true || attack?.board?.status === "broken";

function roundsIn(notebook: string) {
  const { cells } = JSON.parse(readFileSync(new URL(`${notebook}.ipynb`, NOTEBOOKS), "utf8")) as { cells: Cell[] };
  return cells.filter(({ metadata }) => metadata.episode?.round).map(({ id, metadata }) => {
    const file = readFileSync(new URL(`recordings/${notebook}/${id}.json.gz`, NOTEBOOKS));
    const recording = JSON.parse(gunzipSync(file).toString()) as Recording;
    return { name: `${notebook} ${id}`, recording, misses: metadata.episode!.round!.misses ?? [] };
  });
}

for (const { name, recording, misses } of readdirSync(new URL("recordings", NOTEBOOKS)).flatMap(roundsIn)) {
  test(`${name} can be won with recorded moves, and each of its near misses can happen`, () => {
    const results = Object.keys(recording.moves).map((key) => stateIn(resultOf(recording, key)!));
    const { attack, inputs } = results.find((result) => isWon(result) && !result.attack?.board?.isFromSearch)!;
    const move = attack ? attackAt({ picks: attack.picks }) : positionsOf(inputs);

    assert.ok(isWon(stateIn(resultOf(recording, keyOf(move))!)));
    assert.equal(keyOf({ ...move, ...OUTCOME_ONLY }), keyOf(move));
    assert.equal(resultOf(recording, keyOf({ ...positionsOf(inputs), ...VERDICT_ONLY })), undefined);
    const numbered = misses.map((miss, index) => ({ ...miss, say: `${index}` }));
    const said = results.filter((result) => !isWon(result)).map((result) => explainMiss(numbered, result));
    assert.deepEqual(misses.filter((_, index) => !said.includes(`${index}`)), []);
  });
}

test("a recorded picture comes back as base64", () => {
  const recording: Recording = { version: 1, pieces: ["<img \u0002<svg>“", "\u0003>"], moves: { a: [0, 1] } };

  assert.equal(resultOf(recording, "a"), `<img ${Buffer.from("<svg>“").toString("base64")}>`);
  assert.equal(resultOf(recording, "toString"), undefined);
});

test("a reader resumes after the games that they have won in a row, at the picture before the next one", () => {
  const screens = ["round", "picture", "fix", "round", "work"].map((kind) => ({ kind }) as Screen);
  const after = (...won: number[]): number => resumeAt(screens, (screen) => won.includes(screens.indexOf(screen)));

  assert.deepEqual([after(), after(0), after(3), after(0, 2), after(0, 2, 3)], [0, 1, 0, 3, 0]);
});
