import assert from "node:assert/strict";
import { test } from "node:test";
import { exportWork, importWork } from "../saved-work/data/backup";
import { Store } from "../saved-work/data/store";
import { FakeStorage } from "./work-storage";

test("solved missions are stored per copy of the book, and a reset clears only that copy's", () => {
  const storage = new FakeStorage({ "missions /": '{"version":1,"solved":["b"]}' });
  const [store, copy] = [new Store(storage, "/"), new Store(storage, "/copy/")];

  store.missions.add(["a", "b"]);
  copy.missions.add(["c"]);
  assert.deepEqual([store.missions.solved, copy.missions.solved], [["a", "b"], ["c"]]);

  store.resetProgress();
  assert.deepEqual([store.missions.solved, copy.missions.solved], [[], ["c"]]);
});

test("an import adds the file's missions to the reader's", async () => {
  const [mine, theirs] = [new Store(new FakeStorage(), "/"), new Store(new FakeStorage(), "/elsewhere/")];
  mine.missions.add(["b", "c"]);
  theirs.missions.add(["a", "b"]);

  const { missions } = await importWork(mine, new Blob([exportWork(theirs)]));

  assert.equal(missions, 1);
  assert.deepEqual(mine.missions.solved, ["a", "b", "c"]);
});

test("missions from a newer edition are left untouched", () => {
  const storage = new FakeStorage({ "missions /": '{"version":2}' });
  const store = new Store(storage, "/");

  store.missions.add(["a"]);

  assert.deepEqual(storage.items, { "missions /": '{"version":2}' });
  assert.deepEqual(store.missions.solved, ["a"]);
});
