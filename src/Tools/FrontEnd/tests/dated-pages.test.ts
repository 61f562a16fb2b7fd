import assert from "node:assert/strict";
import { test } from "node:test";
import { exportWork, importWork } from "../saved-work/data/backup";
import { type Entry, migrateDatedPages } from "../saved-work/data/dated-pages";
import { Store } from "../saved-work/data/store";
import { FakeStorage, readSample } from "./work-storage";

const CHAPTER = "00-start-here.html";

// DatedPageTests.cs says what the reader did.
const sample = JSON.parse(readSample("94960a2d.dated-pages")) as {
  storage: Record<string, string>;
  export: { cells: Entry[]; answers: { key: string; revision: string; picks: number[] }[] };
};
const exportFile = new Blob([JSON.stringify(sample.export)]);

function assertHasAllWork(store: Store): void {
  const edits = [...store.cells(CHAPTER).values()].map(({ edit }) => edit);
  assert.deepEqual(new Set(edits), new Set(sample.export.cells.map(({ work }) => work.edit)));
  for (const { cell, work } of sample.export.cells.filter(({ page }) => page === CHAPTER)) {
    assert.deepEqual(store.cell(CHAPTER, cell), work);
  }
  const [answer] = sample.export.answers;
  assert.deepEqual(store.picks(CHAPTER, answer!), answer!.picks);
  assert.deepEqual(store.solved, ["0.1"]);
}

test("work on dated pages moves to its chapter, beside the work on the same cells there", () => {
  const storage = new FakeStorage(sample.storage);

  migrateDatedPages(new Store(storage, "/"));

  const reopened = new Store(storage, "/");
  assertHasAllWork(reopened);
  assert.deepEqual(reopened.pages, [CHAPTER]);
});

test("a cell that was added on a dated page doesn't follow today's cell with the same key", () => {
  const store = new Store(new FakeStorage(sample.storage), "/");

  migrateDatedPages(store);

  const anchors = [...store.cells(CHAPTER).values()].flatMap(({ position }) => position?.after ?? []);
  assert.deepEqual(anchors, ["2027-01-02/store-run"]);
});

test("an import moves the work too, and adds nothing where it has already moved", async () => {
  const [empty, migrated] = [new Store(new FakeStorage(), "/"), new Store(new FakeStorage(sample.storage), "/")];

  await importWork(empty, exportFile);
  const imported = await importWork(migrated, exportFile);

  assertHasAllWork(empty);
  assert.deepEqual(empty.pages, [CHAPTER]);
  assert.deepEqual(imported, { cells: 0, solved: 0, missions: 0, rounds: 0, reviews: 0 });
});

test("moved work survives an export and an import", async () => {
  const store = new Store(new FakeStorage(), "/elsewhere/");

  await importWork(store, new Blob([exportWork(new Store(new FakeStorage(sample.storage), "/"))]));

  assertHasAllWork(store);
});

test("a move that runs out of storage at any point is finished later", () => {
  // Saved results would be evicted to make room.
  const withoutResults = Object.entries(sample.storage).filter(([key]) => !key.startsWith("result "));
  for (let room = 0; room < 1000; room += 50) {
    const storage = new FakeStorage(Object.fromEntries(withoutResults));
    storage.quota = storage.size + room;
    migrateDatedPages(new Store(storage, "/"));

    storage.quota = Infinity;
    const later = new Store(storage, "/");
    migrateDatedPages(later);

    assertHasAllWork(later);
  }
});
