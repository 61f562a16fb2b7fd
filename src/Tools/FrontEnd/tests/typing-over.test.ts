import assert from "node:assert/strict";
import { test } from "node:test";
import {
  discard, discardedIn, forgetTypedOver, keepTypedOver, MAX_DISCARDED, MAX_TYPED_OVER_PER_CELL, undo,
} from "../saved-work/data/discarded";
import { Store } from "../saved-work/data/store";
import { Typing } from "../saved-work/data/typing-over";
import { FakeStorage } from "./work-storage";

const BOOK = "Save(order);\nPublish(order);\nthrow new NotSolvedException();";
const LINE = 'sim.At(400.Milliseconds, () => sim.Faults.Isolate("Paris"));';
const ANSWER = `Save(order);\nPublish(order);\n${LINE}`;
const base = { hash: "h", code: BOOK };

/** The versions that are worth keeping, as the code goes through these. */
function keptOf(original: string, ...versions: string[]): string[] {
  const typing = new Typing(original);
  return [...new Set(versions.flatMap((code, at) => typing.lostBy(versions[at - 1] ?? original, code) ?? []))];
}

const keystrokes = (text: string, from = 0): string[] =>
  Array.from({ length: text.length - from }, (_, typed) => text.slice(0, from + typed + 1));

function typeOver(store: Store, cell: string, code: string, atMs = 1): void {
  const work = { edit: { code, base } };
  keepTypedOver(store, { action: "Typed over", title: "A", atMs }, { page: "a.html", cell, work });
}

const codesIn = (store: Store): unknown[] => discardedIn(store).map(({ lost }) => lost.cells[0]?.work.edit?.code);

test("replacing the whole cell keeps the reader's code, however little of it was theirs", () => {
  const reordered = "Publish(order);\nSave(order);\nthrow new NotSolvedException();";
  for (const code of [ANSWER, reordered, BOOK.replace("Save", "Keep"), BOOK.replace("Save(order);", "")]) {
    assert.deepEqual(keptOf(BOOK, code, "z"), [code]);
  }
  assert.deepEqual(keptOf("", "int mine;", "z"), ["int mine;"]);
});

test("a statement that is deleted at once or with a held Backspace is kept once, whole", () => {
  const rest = ANSWER.replace(LINE, "");
  assert.deepEqual(keptOf(BOOK, ...keystrokes(ANSWER, rest.length), rest), [ANSWER]);
  assert.deepEqual(keptOf(BOOK, ...keystrokes(ANSWER, rest.length).reverse()), [ANSWER]);
});

test("typing, correcting, indenting and replacing the book's own code keep nothing", () => {
  const corrections = [ANSWER.replace("400", "5"), ANSWER.replace("Paris", "Oslo"), ANSWER.replace(/^/gm, "    ")];
  assert.deepEqual(keptOf(BOOK, ...keystrokes(ANSWER), ...corrections), []);
  assert.deepEqual(keptOf("", ...keystrokes("vra"), "", ...keystrokes(LINE), LINE.slice(0, -5)), []);
});

test("typed-over code comes back in a later visit, and the newer code stays beside it", () => {
  const storage = new FakeStorage();
  const store = new Store(storage, "/");
  store.update("a.html", "x", () => ({ edit: { code: "z", base } }));
  typeOver(store, "x", ANSWER);
  typeOver(store, "x", ANSWER);

  const later = new Store(storage, "/");
  undo(later, discardedIn(later)[0]!);

  const { edit, alternatives } = later.cell("a.html", "x");
  assert.deepEqual([edit?.code, alternatives?.[0]?.code, discardedIn(later)], [ANSWER, "z", []]);
});

test("code that Ctrl+Z has brought back is no longer listed", () => {
  const store = new Store(new FakeStorage(), "/");
  typeOver(store, "x", ANSWER);
  typeOver(store, "y", ANSWER);

  forgetTypedOver(store, { page: "a.html", cell: "x" }, ANSWER);

  assert.deepEqual(discardedIn(store).map(({ lost }) => lost.cells[0]!.cell), ["y"]);
});

test("many small rewrites of a cell push out neither its largest version nor another cell's", () => {
  const store = new Store(new FakeStorage(), "/");
  typeOver(store, "other", "int other;");
  typeOver(store, "x", ANSWER);

  for (let attempt = 0; attempt < 50; attempt++) typeOver(store, "x", `return ${attempt};`);

  assert.equal(codesIn(store).length, MAX_TYPED_OVER_PER_CELL + 1);
  for (const code of ["return 49;", ANSWER, "int other;"]) assert.ok(codesIn(store).includes(code), code);
});

test("typing over any number of cells never pushes out what a button discarded", () => {
  const store = new Store(new FakeStorage(), "/");
  store.update("a.html", "deleted", () => ({ edit: { code: "deleted" } }));
  discard(store, { action: "Deleted", title: "A", atMs: 0 }, () => store.resetPage("a.html"));

  for (let cell = 0; cell < 2 * MAX_DISCARDED; cell++) typeOver(store, `cell-${cell}`, ANSWER);

  assert.deepEqual([codesIn(store).length, codesIn(store).at(-1)], [MAX_DISCARDED + 1, "deleted"]);
});
