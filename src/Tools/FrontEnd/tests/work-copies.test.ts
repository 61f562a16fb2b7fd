// Several copies of the book on one origin. The sample is from a copy at "/".
import assert from "node:assert/strict";
import { test } from "node:test";
import { exportWork } from "../saved-work/data/backup";
import { Store } from "../saved-work/data/store";
import { FakeStorage, storageOf } from "./work-storage";

const PAGE = "00-start-here.html";
const SOLVED = ["0.1", "C1.1"];
const released = storageOf("a566b0b");

/** Opens a copy as its pages do. */
function open(storage: FakeStorage, root: string): Store {
  const store = new Store(storage, root);
  store.migrateProgress();
  return store;
}

/** The sample as a copy in another folder would have written it. */
function movedTo(root: string, items: Record<string, string>): Record<string, string> {
  return Object.fromEntries(Object.entries(items).map(([key, value]) => [key.replace(" /", ` ${root}`), value]));
}

function exportedPages(store: Store): string[] {
  return [...new Set((JSON.parse(exportWork(store)) as { cells: { page: string }[] }).cells.map(({ page }) => page))];
}

for (const [first, second] of [["/a/", "/b/"], ["/", "/fork/"], ["/fork/", "/"]] as const) {
  test(`the copies at ${first} and ${second} both inherit the shared progress, and then keep their own`, () => {
    const storage = new FakeStorage({ ...movedTo(first, released), ...movedTo(second, released) });

    open(storage, first).markSolved(["0.2"]);
    assert.deepEqual(open(storage, first).solved, ["0.1", "0.2", "C1.1"]);
    open(storage, first).resetProgress();

    assert.deepEqual(open(storage, first).solved, []);
    assert.equal(open(storage, first).result(PAGE, "ex1-stub"), undefined);
    assert.deepEqual(open(storage, second).solved, SOLVED);
    assert.notEqual(open(storage, second).result(PAGE, "ex1-stub"), undefined);
    assert.equal(storage.getItem("progress"), released.progress);
  });
}

test("an export leaves out the copies in subfolders, and doesn't convert their records", () => {
  const others = { ...movedTo("/old/", released), ...movedTo("/older/", storageOf("4e19bcd")) };
  const storage = new FakeStorage({ ...others, "guesses /solutions/a.html": '{"q":"yes"}' });
  open(storage, "/new/").update(PAGE, "q", () => ({ guess: "theirs" }));
  open(storage, "/").update("challenges/b.html", "q", () => ({ guess: "mine" }));

  assert.deepEqual(exportedPages(open(storage, "/")), ["challenges/b.html", "solutions/a.html"]);
  assert.deepEqual({ ...storage.items, ...others }, storage.items);
});

test("what an older release solves later counts only in the copy where it was solved", () => {
  const storage = new FakeStorage();
  for (const root of ["/", "/old/", "/other/"]) open(storage, root);

  for (const [key, value] of Object.entries(movedTo("/old/", released))) storage.setItem(key, value);

  assert.deepEqual(["/", "/old/", "/other/"].map((root) => open(storage, root).solved), [[], SOLVED, []]);
});

test("a reset in an older release leaves a migrated copy's progress alone", () => {
  const storage = new FakeStorage(released);
  open(storage, "/");

  storage.removeItem("progress");

  assert.deepEqual(open(storage, "/").solved, SOLVED);
});

test("a migration without room changes nothing, shows the progress and finishes later", () => {
  const storage = new FakeStorage(released);
  storage.quota = storage.size;

  const store = open(storage, "/");

  assert.deepEqual([store.solved, store.records.unsaved, storage.items], [SOLVED, [], released]);
  storage.quota = Infinity;
  open(storage, "/");
  storage.removeItem("progress");
  assert.deepEqual(open(storage, "/").solved, SOLVED);
});

test("a reset without room lasts if it frees some, and otherwise counts as unsaved", () => {
  const storage = new FakeStorage(released);
  storage.quota = storage.size;
  open(storage, "/").resetProgress();
  assert.deepEqual(open(storage, "/").solved, []);

  storage.quota = storage.size;
  const other = open(storage, "/other/");
  other.resetProgress();
  assert.deepEqual([other.solved, other.records.unsaved], [[], ["progress /other/"]]);
});

for (const value of ["null", "57%", '"57%"']) {
  test(`${value} under the shared key is neither used, reported nor changed`, () => {
    const storage = new FakeStorage({ progress: value });
    const store = open(storage, "/");

    store.markSolved(["0.1"]);

    assert.deepEqual([store.solved, store.records.unreadable.size, storage.getItem("progress")], [["0.1"], 0, value]);
  });
}
