import assert from "node:assert/strict";
import { test } from "node:test";
import { exportWork, importWork } from "../saved-work/data/backup";
import { Store } from "../saved-work/data/store";
import { FakeStorage } from "./work-storage";

const question = { key: "q-read", revision: "aa11" };
const revised = { ...question, revision: "bb22" };
const KEY = "answer /a.html q-read aa11";

function storeWith(picks: number[], storage = new FakeStorage(), root = "/"): Store {
  const store = new Store(storage, root);
  store.savePicks("a.html", question, picks);
  return store;
}

test("a stored answer of version 1 applies only to its revision of the question", () => {
  const store = new Store(new FakeStorage({ [KEY]: '{"version":1,"picks":[2,0]}' }), "/");

  assert.deepEqual(store.picks("a.html", question), [2, 0]);
  assert.deepEqual(store.picks("a.html", revised), []);
});

test("an import adds to the answers and replaces none", async () => {
  const theirs = storeWith([1, 2], new FakeStorage(), "/elsewhere/");
  theirs.savePicks("a.html", revised, [0]);
  const file = new Blob([exportWork(theirs)]);
  const mine = storeWith([2]);

  assert.deepEqual(await importWork(mine, file), { cells: 2, solved: 0, missions: 0, rounds: 0, reviews: 0 });

  assert.deepEqual(mine.answers("a.html"), [{ ...question, picks: [2, 1] }, { ...revised, picks: [0] }]);
  assert.deepEqual(await importWork(mine, file), { cells: 0, solved: 0, missions: 0, rounds: 0, reviews: 0 });
});

test("a file with a damaged answer is refused whole", async () => {
  const storage = new FakeStorage();
  const file = new Blob([exportWork(storeWith([7])).replace(/\b7\b/, "-1")]);

  await assert.rejects(importWork(new Store(storage, "/"), file), /answers\[0\]\.picks\[0\] should be an option/);
  assert.deepEqual(storage.items, {});
});

test("a reset removes the answers of one page of one copy", () => {
  const storage = new FakeStorage();
  const store = storeWith([0], storage);
  store.savePicks("b.html", question, [1]);
  storeWith([2], storage, "/copy/");

  store.resetPage("a.html");

  assert.deepEqual(Object.keys(storage.items), ["answer /b.html q-read aa11", "answer /copy/a.html q-read aa11"]);
});

test("an answer from a newer edition is left untouched", () => {
  const storage = new FakeStorage({ [KEY]: '{"version":2}' });

  const store = storeWith([1], storage);

  assert.deepEqual(storage.items, { [KEY]: '{"version":2}' });
  assert.deepEqual(store.picks("a.html", question), [1]);
  assert.equal(store.records.unreadable.get(KEY), "newer");
});
