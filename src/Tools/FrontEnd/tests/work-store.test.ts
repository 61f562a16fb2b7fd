import assert from "node:assert/strict";
import { test } from "node:test";
import { migrateBook, migratePage } from "../saved-work/data/migration";
import { activeEdit, type CellWork, compact, merge, unresolved, withChoice, withCode } from "../saved-work/data/model";
import { Store } from "../saved-work/data/store";
import { FakeStorage, storageOf } from "./work-storage";

const PAGE = "00-start-here.html";
const oldBase = { hash: "h1", code: "old book" };
const base = { hash: "h2", code: "book" };
const edited = (code: string): CellWork => ({ edit: { code, base } });
const codesOf = (work: CellWork): string[] => [work.edit ?? [], work.alternatives ?? []].flat().map(({ code }) => code);

// Captured from Chromium after using that release's own scripts on chapters 00 and 04.
const released = storageOf("4e19bcd");

test("an edit of a cell that has since changed is offered but not used", () => {
  const work = { edit: { code: "mine", base: oldBase } };

  assert.equal(activeEdit(work, base), undefined);
  assert.deepEqual(unresolved(work, base), [{ code: "mine", base: oldBase, origin: "edition" }]);
  assert.deepEqual(unresolved(work, { ...base, code: "mine" }), []);
  assert.deepEqual(unresolved(work, oldBase), []);
});

test("an answer stays in use when its stub only gains braces, but not when anything else changes", () => {
  const body = "throw new NotSolvedException();";
  const code = `int Count()\n{\n    ${body}\n}\n\nCheck(Count)`;
  for (const stub of [`int Count() => ${body} // A hint.`, `int Count() =>\n    ${body}`]) {
    const work = { edit: { code: "mine", base: { hash: "h1", code: `${stub}\n\nCheck(Count)` } } };

    assert.equal(activeEdit(work, { hash: "h2", code }), work.edit);
    assert.deepEqual(unresolved(work, { hash: "h2", code }), []);
    assert.equal(activeEdit(work, { hash: "h2", code: code.replace("int", "long") }), undefined);
    assert.equal(activeEdit(work, { hash: "h2", code: code.replace("Check", "Grade") }), undefined);
  }
});

test("typing replaces only the edit that the reader was looking at", () => {
  assert.deepEqual(withCode(edited("a"), base, "ab", "a"), edited("ab"));
  assert.deepEqual(compact(withCode(edited("a"), base, "book", "a")), {});
  assert.deepEqual(withCode({ edit: { code: "book" } }, base, "book!", "book"), edited("book!"));
  assert.deepEqual(withCode(edited("other tab"), base, "ab", "a"),
    { ...edited("ab"), alternatives: [{ code: "other tab", base, origin: "tab" }] });
  assert.deepEqual(withCode({ edit: { code: "mine", base: oldBase } }, base, "book!", "book"),
    { ...edited("book!"), alternatives: [{ code: "mine", base: oldBase, origin: "edition" }] });
});

test("choosing a version rebases it and keeps the one that it replaces", () => {
  const work: CellWork = { ...edited("new"), alternatives: [{ code: "mine", base: oldBase, origin: "edition" }] };

  assert.deepEqual(withChoice(work, base, "mine"),
    { ...edited("mine"), alternatives: [{ code: "new", base, origin: "replaced" }] });
});

test("merging keeps every edit and guess, and a second merge adds nothing", () => {
  const records: CellWork[] = [
    {}, edited("a"), edited("b"), { guess: "" }, { guess: "x" }, { guess: "y", otherGuesses: ["x", "z"] },
    { edit: { code: "c" }, alternatives: [{ code: "d", origin: "link" }] },
  ];
  const contentOf = (work: CellWork): string[] =>
    [...codesOf(work), work.guess ?? "", ...work.otherGuesses ?? []].filter(Boolean);
  for (const mine of records) {
    for (const theirs of records) {
      const merged = merge(mine, theirs, "import");
      assert.deepEqual(new Set(contentOf(merged)), new Set([...contentOf(mine), ...contentOf(theirs)]));
      assert.deepEqual(merged.edit, mine.edit ?? theirs.edit);
      assert.deepEqual(merge(merged, theirs, "import"), merged);
    }
  }
});

test("two tabs keep each other's cells and progress", () => {
  const storage = new FakeStorage();
  const [first, second] = [new Store(storage, "/"), new Store(storage, "/")];

  first.update(PAGE, "a", () => edited("1"));
  second.update(PAGE, "b", () => edited("2"));
  first.markSolved(["0.2"]);
  second.markSolved(["0.1"]);

  assert.deepEqual([...first.cells(PAGE)], [["a", edited("1")], ["b", edited("2")]]);
  assert.deepEqual(first.solved, ["0.1", "0.2"]);
});

for (const [json, problem] of [
  ['{"version":2,"edit":7}', "newer"], ['{"version":1,"edit":7}', "damaged"], ['{"edit"', "damaged"], ["[]", "damaged"],
] as const) {
  test(`the record ${json} is left untouched while work goes on in memory`, () => {
    const key = `work /${PAGE} a`;
    const storage = new FakeStorage({ [key]: json });
    const store = new Store(storage, "/");

    store.resetPage(PAGE);
    store.update(PAGE, "a", () => edited("1"));

    assert.deepEqual(storage.items, { [key]: json });
    assert.deepEqual(store.cell(PAGE, "a"), edited("1"));
    assert.deepEqual([...store.records.unreadable], [[key, problem]]);
    assert.deepEqual(store.records.unsaved, [key]);

    store.records.removeUnreadable();
    assert.deepEqual(new Store(storage, "/").cell(PAGE, "a"), edited("1"));
  });
}

test("progress from a newer edition is left untouched", () => {
  const items = { "progress /": '{"version":2,"solved":["0.1"]}', progress: released.progress! };
  const storage = new FakeStorage(items);
  const store = new Store(storage, "/");

  store.migrateProgress();
  store.markSolved(["0.2"]);
  assert.deepEqual(store.solved, ["0.2"]);
  store.resetProgress();

  assert.deepEqual(storage.items, items);
});

test("work waits in memory while storage is full, and is then merged with another tab's", () => {
  const storage = new FakeStorage();
  const store = new Store(storage, "/");
  storage.quota = 0;

  store.update(PAGE, "a", () => edited("waiting"));
  assert.deepEqual(store.records.unsaved, [`work /${PAGE} a`]);
  storage.quota = Infinity;
  new Store(storage, "/").update(PAGE, "a", () => edited("other tab"));
  store.update(PAGE, "b", () => edited("next"));

  assert.deepEqual(store.records.unsaved, []);
  assert.deepEqual(codesOf(new Store(storage, "/").cell(PAGE, "a")), ["waiting", "other tab"]);
});

test("saved outputs make room for the reader's code", () => {
  const storage = new FakeStorage({ [`result /${PAGE} a`]: "x".repeat(200), "another site's": "data" });
  storage.quota = storage.size;

  new Store(storage, "/").update(PAGE, "a", () => edited("1"));

  assert.deepEqual(Object.keys(storage.items), ["another site's", `work /${PAGE} a`]);
});

test("work saved by release 4e19bcd is converted, and its settings stay", () => {
  const storage = new FakeStorage(released);

  migrateBook(new Store(storage, "/"));

  const store = new Store(storage, "/");
  assert.deepEqual(store.pages, [PAGE, "04-consistency-models.html"]);
  assert.deepEqual(store.cell("04-consistency-models.html", "first-run"),
    { edit: { code: "// My notes on chapter 04\n1 + 1" } });
  assert.deepEqual(store.cell(PAGE, "heal").guess, "Still <b>one</b> book, “I think”");
  assert.deepEqual(store.solved, ["0.1"]);
  assert.deepEqual(Object.entries(storage.items).filter(([key]) => !key.startsWith("work ")),
    [["predict", "off"], ["progress", released.progress], ["theme", "dark"]]);
});

test("a conversion that runs out of room at any point loses nothing", () => {
  const converted = (storage: FakeStorage): unknown => {
    const store = new Store(storage, "/");
    migrateBook(store);
    return store.pages.map((page) => [...store.cells(page)]);
  };
  const expected = converted(new FakeStorage(released));
  for (let room = 0; room < 600; room += 20) {
    const storage = new FakeStorage(released);
    storage.quota = storage.size + room;
    assert.deepEqual(converted(storage), expected);
    storage.quota = Infinity;
    assert.deepEqual(converted(storage), expected);
  }
});

test("old running times are converted, and a damaged old record stays", () => {
  const storage = new FakeStorage({ "edits /b/a.html": '{"x":7}', "times /b/a.html": '{"x":4000}' });
  const store = new Store(storage, "/b/");

  migratePage(store, "/b/a.html");

  assert.deepEqual(store.cell("a.html", "x"), { milliseconds: 4000 });
  assert.equal(storage.getItem("edits /b/a.html"), '{"x":7}');
  assert.deepEqual([...store.records.unreadable], [["edits /b/a.html", "damaged"]]);
});
