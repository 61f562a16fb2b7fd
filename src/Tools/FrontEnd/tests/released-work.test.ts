import assert from "node:assert/strict";
import { test } from "node:test";
import { reviewItems, whenNext } from "../review/chapters";
import { dayOf } from "../review/schedule";
import { importWork } from "../saved-work/data/backup";
import { discardedIn, undo } from "../saved-work/data/discarded";
import { decodeLink } from "../saved-work/data/link";
import { migrateBook } from "../saved-work/data/migration";
import type { CellWork } from "../saved-work/data/model";
import { Store } from "../saved-work/data/store";
import { FakeStorage, readSample, releasesWith, storageOf } from "./work-storage";

interface Export {
  solved: string[];
  cells: { page: string; cell: string; work: CellWork }[];
  bookmark: unknown;
  answers?: unknown[];
  missions?: string[];
  reviews?: unknown[];
  rounds?: unknown[];
}

// The sets ignore the order of a browser's local storage, which is arbitrary.
function contentOf(store: Store): unknown {
  const { pages, solved, bookmark } = store;
  const cells = pages.flatMap((page) => [...store.cells(page)].map(([cell, work]) => ({ page, cell, work })));
  const answers = pages.flatMap((page) => store.answers(page).map((answer) => ({ page, ...answer })));
  const reviews = pages.map((page) => ({ page, schedule: store.schedule(page) })).filter(({ schedule }) => schedule);
  const [missions, rounds] = [store.missions.solved, store.rounds.ticks];
  return expectedFrom({ solved, cells, bookmark, answers, missions, reviews, rounds });
}

function expectedFrom({ solved, cells, bookmark, answers, missions = [], reviews, rounds = [] }: Export): unknown {
  return { solved, cells: new Set(cells), bookmark, answers: new Set(answers), missions, reviews: new Set(reviews), rounds };
}

for (const commit of releasesWith("export")) {
  // The release exported this file from the same storage, so it says what a store has to contain.
  const file = readSample(`${commit}.export`);
  const exported = JSON.parse(file) as Export;

  test(`the storage of release ${commit} opens whole`, () => {
    const store = new Store(new FakeStorage(storageOf(commit)), "/");

    store.migrateProgress();
    migrateBook(store);

    assert.deepEqual(contentOf(store), expectedFrom(exported));
    const results = Object.entries(storageOf(commit)).filter(([key]) => key.startsWith("result "));
    assert.ok(results.length > 0);
    for (const [key, json] of results) {
      const [, path, cell] = key.split(" ");
      const page = path!.slice(1);
      const read = key.endsWith(" all cells") ? { findings: store.findings(page) } : store.result(page, cell!);
      assert.deepEqual({ version: 1, ...read }, JSON.parse(json));
    }
  });

  test(`an export from release ${commit} is imported whole`, async () => {
    const store = new Store(new FakeStorage(), "/elsewhere/");

    await importWork(store, new Blob([file]));

    assert.deepEqual(contentOf(store), expectedFrom(exported));
  });

  test(`a cell link from release ${commit} has all of its code`, async () => {
    const links = JSON.parse(readSample(`${commit}.links`)) as { cell: { link: string; code: string[] } };
    const { link, code } = links.cell;

    const shared = await decodeLink(link.slice(link.indexOf("#")));

    assert.deepEqual(shared.map((cell) => cell.code), code);
    const added = exported.cells.find(({ work }) => work.edit?.code === code[0])!;
    assert.deepEqual(shared.map((cell) => cell.position?.after ?? cell.key), [added.work.position!.after, "ex1-stub"]);
  });
}

for (const commit of releasesWith("review")) {
  test(`questions reviewed in release ${commit} come back when it said that they would`, () => {
    const said = JSON.parse(readSample(`${commit}.review`)) as { noon: string; comesBack: Record<string, string> };
    const store = new Store(new FakeStorage(storageOf(commit)), "/");
    const day = dayOf(new Date(said.noon));

    const items = reviewItems(store, [{ page: "00-start-here.html", questions: Object.keys(said.comesBack) }], day);

    assert.deepEqual(Object.fromEntries(items.map((item) => [item.key, whenNext([item], day)])), said.comesBack);
    assert.deepEqual(new Set(Object.values(said.comesBack)), new Set(["tomorrow", "in 7 days"]));
  });
}

for (const commit of releasesWith("storage").filter((release) => "discarded /" in storageOf(release))) {
  test(`an edit that was discarded in release ${commit} can be brought back`, () => {
    const store = new Store(new FakeStorage(storageOf(commit)), "/");
    assert.equal(store.cell("00-start-here.html", "heal-run").edit, undefined);

    for (const discarded of discardedIn(store)) undo(store, discarded);

    assert.equal(store.cell("00-start-here.html", "heal-run").edit?.code, "// An edit that I took back.");
  });
}
