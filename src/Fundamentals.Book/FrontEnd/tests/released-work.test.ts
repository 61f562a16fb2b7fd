import assert from "node:assert/strict";
import { test } from "node:test";
import { importWork } from "../saved-work/data/backup";
import { decodeLink } from "../saved-work/data/link";
import { migrateBook } from "../saved-work/data/migration";
import { Store } from "../saved-work/data/store";
import { FakeStorage, readSample, storageOf } from "./work-storage";

function contentOf(store: Store): unknown {
  const cells = store.pages.flatMap((page) => [...store.cells(page)].map(([cell, work]) => ({ page, cell, work })));
  return { solved: store.solved, cells, bookmark: store.bookmark };
}

for (const commit of ["a566b0b"]) {
  // The release exported this file from the same storage, so it says what a store has to contain.
  const file = readSample(`${commit}.export`);
  const { solved, cells, bookmark } = JSON.parse(file) as Record<string, unknown>;

  test(`the storage of release ${commit} opens whole`, () => {
    const store = new Store(new FakeStorage(storageOf(commit)), "/");

    store.migrateProgress();
    migrateBook(store);

    assert.deepEqual(contentOf(store), { solved, cells, bookmark });
    const results = Object.entries(storageOf(commit)).filter(([key]) => key.startsWith("result "));
    assert.ok(results.length > 0);
    for (const [key, json] of results) {
      const [, path, cell] = key.split(" ");
      assert.deepEqual({ version: 1, ...store.result(path!.slice(1), cell!) }, JSON.parse(json));
    }
  });

  test(`an export from release ${commit} is imported whole`, async () => {
    const store = new Store(new FakeStorage(), "/elsewhere/");

    await importWork(store, new Blob([file]));

    assert.deepEqual(contentOf(store), { solved, cells, bookmark });
  });

  test(`a cell link from release ${commit} has all of its code`, async () => {
    const links = JSON.parse(readSample(`${commit}.links`)) as { cell: { link: string; code: string[] } };
    const { link, code } = links.cell;

    const shared = await decodeLink(link.slice(link.indexOf("#")));

    assert.deepEqual(shared.map((cell) => cell.code), code);
    assert.deepEqual(shared.map((cell) => cell.position?.after ?? cell.key), ["trace", "ex1-stub"]);
  });
}
