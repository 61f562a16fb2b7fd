import assert from "node:assert/strict";
import { test } from "node:test";
import type { Board, Status } from "../shared/controls/attack/board";
import { Feats } from "../shared/controls/feats";
import { Moves } from "../shared/controls/moves";
import { Role } from "../shared/controls/role";
import { type AttackRequest, type ControlState, type Positions, readState, type Verdict } from "../shared/controls/state";

type Run = [attack: string, version: number, status: Status, isFromSearch?: boolean];

const verdictOf = (kind: Verdict["kind"]): Verdict => ({ kind, text: "" });

function judge(verdict: Verdict | "pending" | undefined, ...runs: Run[]) {
  const role = new Role();
  for (const [attack, version, status, isFromSearch = false] of runs) {
    role.record({ attack, version, status, finding: "", isFromSearch });
  }
  return role.judge(verdict);
}

const WIN: Run = ["a", 0, "broken"];

test("breaking a design is a win, also when the search does it with the reader's own faults", () => {
  assert.equal(judge(undefined, ["", 0, "calm"], ["a", 1, "broken"]).tone, "win");
  assert.equal(judge(undefined, WIN, ["a", 1, "broken", true]).tone, "win");
});

test("an edit gets one of three verdicts, and only the last is green", () => {
  const verdicts = [
    judge(verdictOf("breakable"), WIN, ["a", 1, "broken"]),
    judge(verdictOf("breakable"), WIN, ["a", 1, "holds"]),
    judge(verdictOf("unbroken"), WIN, ["a", 1, "holds"]),
  ];

  assert.deepEqual(verdicts.map(({ tone }) => tone), ["harm", "partial", "safe"]);
  assert.match(verdicts[0]!.text, /still wins/);
  assert.match(verdicts[1]!.text, /another one wins/);
});

test("stopping the reader's attack isn't green until the others have failed too", () => {
  for (const verdict of [undefined, "pending", verdictOf("unclear")] as const) {
    assert.equal(judge(verdict, WIN, ["a", 1, "holds"]).tone, "plain");
  }
});

test("a harmless fault on the original code is no fix, even after an earlier fix", () => {
  const feedback = judge(verdictOf("breakable"), WIN, ["a", 1, "holds"], ["", 2, "calm"], ["b", 2, "holds"]);

  assert.notEqual(feedback.tone, "safe");
  assert.doesNotMatch(feedback.text, /stopped|fix/);
});

/** An attack on a design that only the given pick breaks, although its search finds nothing. */
function attackOn(weakness: string) {
  const calls: string[] = [];
  const stateOf = (picks: string[]): ControlState => {
    const chips = picks.map((pick) => ({ text: `${pick} is lost` }));
    const board = { status: picks.includes(weakness) ? "broken" : "holds", finding: "Ann pays twice.", chips } as Board;
    return { version: 1, inputs: [], goal: null, hasFailed: false, attack: { picks, board } };
  };
  const answer = ({ attack }: Positions): ControlState => {
    calls.push(attack ? "draw" : "judge");
    if (attack) return stateOf((JSON.parse(attack) as AttackRequest).picks);
    return { ...stateOf([]), verdict: verdictOf("unbroken") };
  };
  const moves = new Moves(stateOf([]), (read) => Promise.resolve(answer(read())), () => {});
  return { moves, calls, rerun: () => moves.restart(stateOf([])) };
}

test("after an edit, the reader's faults are drawn first, and then the menu is tried once", async () => {
  const { moves, calls, rerun } = attackOn("b");
  await moves.setAttack({ picks: ["a"] });
  moves.forget();

  await rerun();
  await moves.setAttack({ picks: [] });

  assert.deepEqual(calls, ["draw", "draw", "judge", "draw"]);
  assert.deepEqual(moves.verdict, verdictOf("unbroken"));
});

test("a rerun of untouched code tries nothing", async () => {
  const { calls, rerun } = attackOn("b");

  await rerun();

  assert.deepEqual(calls, []);
});

test("an attack that the search has missed takes the green away for good", async () => {
  const { moves, rerun } = attackOn("b");
  moves.forget();
  await rerun();

  await moves.setAttack({ picks: ["b"] });
  await moves.reset();

  assert.deepEqual(moves.verdict, { kind: "breakable", text: "Ann pays twice. b is lost." });
});

test("code that has been restored gets no verdict", async () => {
  const { moves, calls, rerun } = attackOn("b");
  moves.isEdited = () => Promise.resolve(false);
  moves.forget();

  await rerun();

  assert.deepEqual([calls, moves.verdict], [[], undefined]);
});

/** A slider round whose goal only a load of 2 meets, after an edit that has got the given verdict. */
async function sliderRound(verdict: Verdict) {
  const stateAt = (positions: Positions): ControlState => {
    const value = Number(positions.Load ?? 0);
    return {
      version: 1,
      inputs: [{ name: "Load", kind: "slider", options: ["0", "1", "2"], start: 0, value }],
      goal: { text: "Overload it.", isMet: value === 2, isAttack: true },
      hasFailed: false,
      ...(" " in positions && { verdict }),
    };
  };
  const moves = new Moves(stateAt({}), (read) => Promise.resolve(stateAt(read())), () => {});
  moves.forget();
  await moves.restart(stateAt({}));
  return moves;
}

test("Show me moves the controls to a harmful setting, which is no win until the reader finds it", async () => {
  const moves = await sliderRound({ kind: "breakable", text: "", setting: { Load: "2" } });
  assert.ok(moves.hasHarmToShow);

  await moves.showHarm();
  assert.deepEqual([moves.isWon, moves.hasHarmToShow, new Feats().follow(moves)], [true, false, undefined]);

  await moves.set("Load", 1, false);
  await moves.set("Load", 2, false);
  assert.equal(new Feats().follow(moves), "won");
});

test("Show me draws a harm that no setting shows, until Reset or a move", async () => {
  const moves = await sliderRound(verdictOf("breakable"));

  for (const leave of [() => moves.reset(), () => moves.set("Load", 1, false)]) {
    await moves.showHarm();
    assert.deepEqual([moves.showsFaultSearch, moves.hasHarmToShow, moves.isAtStart], [true, false, false]);
    await leave();
    assert.deepEqual([moves.showsFaultSearch, moves.hasHarmToShow], [false, true]);
  }
});

const ONLY_THE_SEARCH: Verdict = { kind: "breakable", text: "Ann pays twice. Payments pauses." };

test("yellow names the harm and its cause, and a harm without any fault is red", () => {
  const yellow = judge(ONLY_THE_SEARCH, WIN, ["a", 1, "holds"]);
  const red = judge({ ...ONLY_THE_SEARCH, needsNoFault: true }, WIN, ["a", 1, "holds"]);

  assert.deepEqual([yellow.tone, red.tone], ["partial", "harm"]);
  assert.ok([yellow, red].every(({ text }) => text.endsWith(ONLY_THE_SEARCH.text)));
});

test("the fault search's failure isn't taken for an attack that the next edit has stopped", () => {
  assert.equal(judge(undefined, ["[]", 0, "broken", true], ["[]", 1, "calm"]).text, "");
});

test("Reset leaves the fault search's picture, and the verdict still says who wins", async () => {
  const stateOf = (isFromSearch: boolean): ControlState => {
    const board = { status: isFromSearch ? "broken" : "calm", isFromSearch } as Board;
    return { version: 1, inputs: [], goal: null, hasFailed: false, attack: { picks: [], board } };
  };
  const answer = ({ attack }: Positions): ControlState => attack
    ? stateOf((JSON.parse(attack) as AttackRequest).wantsAnswer === true)
    : { ...stateOf(false), verdict: ONLY_THE_SEARCH };
  const moves = new Moves(stateOf(false), (read) => Promise.resolve(answer(read())), () => {});
  moves.forget();
  await moves.restart(stateOf(false));

  await moves.setAttack({ picks: [], wantsAnswer: true });
  assert.deepEqual([moves.isWon, moves.isAtStart], [true, false]);
  await moves.reset();

  assert.deepEqual([moves.isWon, moves.isAtStart, moves.verdict], [false, true, ONLY_THE_SEARCH]);
});

test("an attack that release 1 saved opens with its board", () => {
  const input = { name: "Faults", kind: "picks", options: [""], start: 0, value: 0, board: { goal: "Rob Ann." } };

  const state = readState(JSON.stringify({ version: 1, inputs: [input], goal: null, hasFailed: false }))!;

  assert.deepEqual([state.inputs, state.attack], [[], { picks: [], board: input.board }]);
});
