import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import type { Frame, Reply } from "../playground/contract";
import { Player } from "../playground/player";

function frameAt(nowMs: number, changes: { pauseReason?: string; mission?: Frame["mission"] } = {}): Frame {
  return {
    setup: { preset: "test", seed: 1, hasMonitor: false },
    clock: { startMs: 0, nowMs, endMs: nowMs, limitMs: 10_000, actions: 0, pauseReason: changes.pauseReason },
    nodes: [], slowLinks: [], messages: [], latest: [], logStart: 0, log: [],
    verdict: { finished: 0, succeeded: 0, evidence: [] },
    mission: changes.mission,
  };
}

/** A simulator that replies only when the test tells it to. */
function setUp(first = frameAt(0)) {
  const sent: string[] = [];
  const waiting: ((reply: Reply) => void)[] = [];
  const ignore = (): void => {};
  const player = new Player({
    send: ({ name, argument }) => new Promise((resolve) => {
      sent.push(`${name} ${argument}`);
      waiting.push(resolve);
    }),
  }, first, { change: ignore, frame: ignore, refused: ignore, failed: ignore });
  const reply = async (frame: Frame): Promise<void> => {
    waiting.shift()!({ version: 1, frame });
    await settle();
  };
  return { player, sent, reply };
}

test("a slow simulator gets one request at a time, and the animation waits for it", () => {
  const { player, sent } = setUp();
  player.play();
  for (let i = 0; i < 50; i++) player.tick(100);
  assert.deepEqual(sent, ["advance 4"]);
  assert.equal(player.timeMs, 20);
});

test("an action resumes a run that a violation paused, but not one that the reader paused", async () => {
  const { player, reply } = setUp();
  player.play();
  player.tick(100);
  await reply(frameAt(2, { pauseReason: "of a violation." }));
  assert.deepEqual([player.isPlaying, player.timeMs, player.pauseReason], [false, 2, "of a violation."]);
  void player.act("heal");
  await reply(frameAt(2));
  assert.deepEqual([player.isPlaying, player.pauseReason], [true, undefined]);

  player.pause();
  void player.act("heal");
  await reply(frameAt(2));
  assert.equal(player.isPlaying, false);
});

test("dragging the slider replays only its first and last positions", async () => {
  const { player, sent, reply } = setUp(frameAt(100));
  for (const timeMs of [90, 80, 70]) player.seek(timeMs);
  await reply(frameAt(90));
  assert.deepEqual(sent, ["seek 90", "seek 70"]);
});

test("a walkthrough step that is clicked early waits until the cluster is ready", async () => {
  const at = (steps: number, nextAction?: string) =>
    ({ mission: { id: "test", goals: 0, steps, nextAction, isOwn: true } });
  const { player, sent, reply } = setUp(frameAt(0, at(0, "write.paris")));
  player.walkTo(1);
  player.walkTo(2);
  await reply(frameAt(0, at(1)));
  player.tick(100);
  await reply(frameAt(4, at(1, "read.tokyo")));
  await reply(frameAt(4, at(2, "heal")));
  assert.deepEqual(sent, ["act write.paris", "advance 4", "act read.tokyo"]);
});

test("a cluster with nothing left to do stops playing", async () => {
  const { player, reply } = setUp();
  player.play();
  player.tick(100);
  await reply(frameAt(602));
  assert.deepEqual([player.isPlaying, player.pauseReason], [false, "nothing more happens until you act."]);
});
