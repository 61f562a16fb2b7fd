import assert from "node:assert/strict";
import { test } from "node:test";
import { dueDay, newSchedule, restarted, withAnswer } from "../review/schedule";
import { contentOf, exportWork, importWork } from "../saved-work/data/backup";
import { discard, discardedIn, MAX_DISCARDED, undo } from "../saved-work/data/discarded";
import { withCode, withoutVersion, withSharedCode } from "../saved-work/data/model";
import { Store } from "../saved-work/data/store";
import { FakeStorage } from "./work-storage";

const PAGE = "a.html";
const TODAY = 100;
const base = { hash: "h", code: "book" };
const question = { key: "q-a", revision: "r1" };
const position = { after: "edited", order: 1 };

function storeWithWork(storage = new FakeStorage()): Store {
  const store = new Store(storage, "/");
  const alternatives = [{ code: "imported", base, origin: "import" as const }];
  store.update(PAGE, "edited", () => ({ edit: { code: "mine", base }, alternatives, guess: "2", otherGuesses: ["3"] }));
  store.update(PAGE, "added", () => ({ edit: { code: "own" }, position }));
  store.savePicks(PAGE, question, [2, 0]);
  store.saveSchedule(PAGE, withAnswer(newSchedule(TODAY - 1), question.key, true, TODAY - 1));
  store.markSolved(["0.1"]);
  store.missions.add(["stale-read"]);
  return store;
}

/** Leaves out the count of restarts, which only orders the copies of a schedule. */
function workIn(store: Store): unknown {
  const content = contentOf(store);
  return { ...content, reviews: content.reviews!.map(({ schedule }) => ({ ...schedule, restarts: 0 })) };
}

const click = (store: Store, action: (store: Store) => void): unknown =>
  discard(store, { action: "Clicked", title: "A", atMs: 0 }, () => action(store));

function type(store: Store, code: string): void {
  store.update(PAGE, "edited", (work) => withCode(work, base, code, work.edit?.code ?? base.code));
}

function undoAll(store: Store): void {
  for (const discarded of discardedIn(store)) undo(store, discarded);
}

const ACTIONS: Record<string, (store: Store) => void> = {
  "Undo changes": (store) => type(store, base.code),
  "Discard it": (store) => store.update(PAGE, "edited", (work) => withoutVersion(work, "imported")),
  "Delete": (store) => store.update(PAGE, "added", () => ({})),
  "Reset this page": (store) => store.resetPage(PAGE),
  "Reset exercise progress": (store) => store.resetProgress(),
  "Start over": (store) => store.saveSchedule(PAGE, restarted(store.schedule(PAGE)!, TODAY)),
};

for (const [name, action] of Object.entries(ACTIONS)) {
  test(`${name} can be undone after doing it twice, in a later visit`, () => {
    const storage = new FakeStorage();
    const store = storeWithWork(storage);
    const before = workIn(store);
    click(store, action);
    click(store, action);
    assert.notDeepEqual(workIn(store), before);

    const later = new Store(storage, "/");
    undoAll(later);

    assert.deepEqual(workIn(later), before);
    assert.deepEqual(discardedIn(later), []);
  });
}

test("undoing keeps every version of the code, including what was written since", () => {
  const store = storeWithWork();
  click(store, ACTIONS["Undo changes"]!);
  type(store, "second");
  click(store, ACTIONS["Reset this page"]!);
  type(store, "third");

  undoAll(store);

  const { edit, alternatives = [] } = store.cell(PAGE, "edited");
  assert.equal(edit?.code, "mine");
  assert.deepEqual(alternatives.map(({ code }) => code).sort(), ["imported", "second", "third"]);
});

test("undoing one action twice, as from two tabs, leaves later edits in use", () => {
  const store = storeWithWork();
  click(store, ACTIONS["Undo changes"]!);
  const [discarded] = discardedIn(store);
  undo(store, discarded!);
  type(store, "later");

  undo(store, discarded!);

  assert.equal(store.cell(PAGE, "edited").edit?.code, "later");
});

test("only the newest actions are kept, and one that removes nothing doesn't count", () => {
  const store = storeWithWork();
  for (let number = 0; number <= MAX_DISCARDED; number++) {
    type(store, `edit ${number}`);
    click(store, ACTIONS["Undo changes"]!);
    click(store, ACTIONS["Undo changes"]!);
  }

  const kept = discardedIn(store).map(({ lost }) => lost.cells[0]!.work.edit!.code);

  assert.deepEqual([kept.length, kept.at(-1)], [MAX_DISCARDED, "edit 1"]);
});

test("an older export undoes neither a restarted review nor the undoing of that", async () => {
  const store = storeWithWork();
  const dueNow = (): number => dueDay(store.schedule(PAGE)!, question.key, TODAY);
  const dueBefore = dueNow();
  const beforeRestart = exportWork(store);
  click(store, ACTIONS["Start over"]!);
  const afterRestart = exportWork(store);

  await importWork(store, new Blob([beforeRestart]));
  assert.equal(dueNow(), TODAY);

  undoAll(store);
  await importWork(store, new Blob([afterRestart]));
  assert.equal(dueNow(), dueBefore);
});

test("a copy of shared code fills a new cell, and replaces neither the reader's code nor the book's", () => {
  const edit = { code: "shared" };
  const alternatives = [{ ...edit, origin: "link" }];

  assert.deepEqual(withSharedCode({}, edit, position), { edit, position });
  assert.deepEqual(withSharedCode({ edit: { code: "own" } }, edit, position).alternatives, alternatives);
  assert.deepEqual(withSharedCode({}, edit, undefined).alternatives, alternatives);
});
