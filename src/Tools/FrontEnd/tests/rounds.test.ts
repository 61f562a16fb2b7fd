import assert from "node:assert/strict";
import { test } from "node:test";
import { exportWork, importWork } from "../saved-work/data/backup";
import { discard, undo } from "../saved-work/data/discarded";
import { Store } from "../saved-work/data/store";
import type { Board, Chip } from "../shared/controls/attack/board";
import { type Feat, Feats } from "../shared/controls/feats";
import { Moves } from "../shared/controls/moves";
import type { AttackRequest, ControlState } from "../shared/controls/state";
import { FakeStorage } from "./work-storage";

const FIRST = { page: "03.html", cell: "card", panel: 0 };
const OTHER = { page: "04.html", cell: "card", panel: 0 };

/** An attack that "lose" wins until its design has been fixed. */
function createGame() {
  const design = { isFixed: false };
  const run = (picks: string[], isFromSearch = false): ControlState => {
    const status = picks.includes("lose") && !design.isFixed ? "broken" : "holds";
    const board = { status, isFromSearch, chips: [] as Chip[] } as Board;
    return { version: 1, inputs: [], goal: null, hasFailed: false, attack: { picks, board } };
  };
  const feats = new Feats();
  const achieved: Feat[] = [];
  const moves: Moves = new Moves(run([]), (read, showsOutputs) => {
    const kind = design.isFixed ? "unbroken" : "breakable";
    if (!showsOutputs) return Promise.resolve({ ...run([]), verdict: { kind, text: "" } });
    const { picks, wantsAnswer } = JSON.parse(read().attack!) as AttackRequest;
    return Promise.resolve(wantsAnswer ? run(["lose"], true) : run(picks));
  }, () => {
    const feat = feats.follow(moves);
    if (feat) achieved.push(feat);
  });
  const edit = (isFixed: boolean): Promise<void> => {
    design.isFixed = isFixed;
    moves.forget();
    return moves.restart(run([]));
  };
  return { moves, feats, achieved, edit };
}

test("a win and a green verdict each count once, and a failed fix doesn't", async () => {
  const { moves, achieved, edit } = createGame();

  await moves.setAttack({ picks: ["delay"] });
  await edit(false);
  assert.deepEqual(achieved, []);

  await moves.setAttack({ picks: ["lose"] });
  await edit(false);
  await edit(true);
  assert.deepEqual(achieved, ["won", "fixed"]);
});

test("the attack that Show me has picked is no win until the reader picks it", async () => {
  const { moves, achieved, edit } = createGame();

  await moves.setAttack({ picks: [], wantsAnswer: true });
  await edit(false);
  assert.deepEqual(achieved, []);

  await moves.reset();
  await moves.setAttack({ picks: ["lose"] });
  assert.deepEqual(achieved, ["won"]);
});

test("a tick names what the reader did earlier, and leaves the present to the verdict", async () => {
  const { moves, feats } = createGame();
  assert.equal(feats.describe([]), "");
  assert.match(feats.describe(["fixed", "won"]), /won and fixed this earlier/);

  await moves.setAttack({ picks: ["lose"] });

  assert.equal(feats.describe(["won"]), "");
  assert.match(feats.describe(["fixed", "won"]), /You fixed this earlier/);
});

test("a tick outlasts a reload, and belongs to one panel of one copy of the book", () => {
  const storage = new FakeStorage();
  new Store(storage, "/").rounds.add([{ ...FIRST, feat: "won" }]);

  const { rounds } = new Store(storage, "/");

  assert.deepEqual(rounds.featsIn(FIRST), ["won"]);
  assert.deepEqual([OTHER, { ...FIRST, panel: 1 }].flatMap((round) => rounds.featsIn(round)), []);
  assert.deepEqual(new Store(storage, "/copy/").rounds.ticks, []);
});

test("an import adds the file's ticks to the reader's", async () => {
  const [mine, theirs] = [new Store(new FakeStorage(), "/"), new Store(new FakeStorage(), "/elsewhere/")];
  mine.rounds.add([{ ...FIRST, feat: "won" }]);
  theirs.rounds.add([{ ...FIRST, feat: "won" }, { ...FIRST, feat: "fixed" }]);

  const { rounds } = await importWork(mine, new Blob([exportWork(theirs)]));

  assert.equal(rounds, 1);
  assert.deepEqual(mine.rounds.featsIn(FIRST), ["won", "fixed"]);
});

test("each reset clears its ticks, and can be undone", () => {
  const store = new Store(new FakeStorage(), "/");
  const about = { action: "Reset", title: "", atMs: 0 };
  store.rounds.add([{ ...FIRST, feat: "won" }, { ...OTHER, feat: "fixed" }]);
  const saved = (): Feat[] => [FIRST, OTHER].flatMap((round) => store.rounds.featsIn(round));

  const page = discard(store, about, () => store.resetPage(FIRST.page))!;
  assert.deepEqual(saved(), ["fixed"]);
  const progress = discard(store, about, () => store.resetProgress())!;
  assert.deepEqual(saved(), []);

  undo(store, page);
  undo(store, progress);
  assert.deepEqual(saved(), ["won", "fixed"]);
});

test("ticks from a newer edition are left untouched", () => {
  const storage = new FakeStorage({ "rounds /": '{"version":2}' });

  new Store(storage, "/").rounds.add([{ ...FIRST, feat: "won" }]);

  assert.deepEqual(storage.items, { "rounds /": '{"version":2}' });
});

test("a win or a fix that was given away counts for nothing", async () => {
  const { moves, feats, achieved, edit } = createGame();

  await moves.giveAway({});
  assert.ok(moves.isWon);
  feats.isFixGivenAway = true;
  await edit(true);

  assert.ok(feats.isFixed);
  assert.deepEqual(achieved, []);
});
