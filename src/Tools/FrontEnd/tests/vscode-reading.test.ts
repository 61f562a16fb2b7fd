import assert from "node:assert/strict";
import { test } from "node:test";
import type { Entry } from "../vscode/contract";
import { Reading, type View } from "../vscode/extension/reading";
import { mementoOf, readSample, releasesWith } from "./work-storage";

const [START, MIDDLE, DEEPER, OPTIONAL, CELL_COUNT] = [0, 20, 40, 50, 60];

const entryAt = (path: string): Entry =>
  ({ title: path, path, heading: null, exercise: null, check: null, isOptional: false, children: [] });
const [first, second, third] = [entryAt("00-start-here.ipynb"), entryAt("01.ipynb"), entryAt("02.ipynb")];
const tour = entryAt("tour.ipynb");
const fullPathOf = (entry: Entry): string => `/my-course/${entry.path}`;

const viewOf = (entry: Entry, cell: number): View =>
  ({ path: fullPathOf(entry), ranges: [{ start: cell, end: cell + 3 }], cellCount: CELL_COUNT, deeper: DEEPER });

const tourAt = (cell: number): View => ({ ...viewOf(tour, cell), deeper: undefined });

function startEditor(ticked: Entry[], saved = new Map<string, unknown>()): Reading {
  const state = mementoOf(saved);
  const entries = [first, second, third];
  return new Reading(state, { entries, tour, fullPathOf, isTicked: (each) => ticked.includes(each) });
}

test("Continue stays in a chapter that was ticked early, also after a restart, until its core path ends", () => {
  const saved = new Map<string, unknown>();
  startEditor([], saved).follow(viewOf(first, START));
  const reading = startEditor([first], saved);

  reading.follow(viewOf(first, MIDDLE));
  assert.deepEqual([reading.next, reading.bookmark?.cell, reading.isHalfRead(first)], [undefined, MIDDLE, true]);

  reading.follow(viewOf(first, DEEPER));
  assert.deepEqual([reading.next, reading.isHalfRead(first)], [second, false]);
});

test("Continue stays in the tour until its end, and then leads to the first chapter", () => {
  const reading = startEditor([]);

  reading.follow(tourAt(MIDDLE));
  assert.deepEqual([reading.current, reading.next], [tour, undefined]);

  reading.follow(tourAt(CELL_COUNT - 3));
  assert.equal(reading.next, first);
});

test("a look at the tour keeps the reader's place in a chapter", () => {
  const reading = startEditor([]);
  reading.follow(viewOf(second, MIDDLE));

  reading.follow(tourAt(START));

  assert.deepEqual([reading.current, reading.bookmark?.cell], [second, MIDDLE]);
});

test("a link into an optional section doesn't finish the chapter", () => {
  const reading = startEditor([]);

  reading.follow(viewOf(first, OPTIONAL));

  assert.deepEqual([reading.current, reading.next], [first, undefined]);
});

test("a notebook that isn't on the route leaves the bookmark alone", () => {
  const reading = startEditor([]);
  reading.follow(viewOf(second, MIDDLE));

  reading.follow(viewOf(entryAt("mine.ipynb"), START));

  assert.deepEqual([reading.current, reading.bookmark?.cell], [second, MIDDLE]);
});

test("Continue skips a chapter that was ticked before its first visit", () => {
  const reading = startEditor([second]);
  reading.follow(viewOf(second, START));

  reading.follow(viewOf(first, DEEPER));

  assert.equal(reading.next, third);
});

test("Continue skips an optional chapter", () => {
  const entries = [first, { ...second, isOptional: true }, third];
  const reading = new Reading(mementoOf(new Map()), { entries, tour, fullPathOf, isTicked: () => false });

  reading.follow(viewOf(first, DEEPER));

  assert.equal(reading.next, third);
});

test("the chapter with release 88bc5118's bookmark isn't skipped, although that release ticked it", () => {
  const bookmark = { path: fullPathOf(second), title: "01 · The eight fallacies", cell: MIDDLE };

  const reading = startEditor([first, second], new Map([["bookmark", bookmark]]));
  assert.deepEqual([reading.next, reading.bookmark], [undefined, bookmark]);

  reading.follow(viewOf(first, DEEPER));
  assert.equal(reading.next, second);
});

for (const commit of releasesWith("editor")) {
  const states = JSON.parse(readSample(`${commit}.editor`)) as Record<"halfRead" | "pastCore", { bookmark: unknown }>;

  test(`Continue stays in a chapter that was half read in release ${commit}`, () => {
    const reading = startEditor([first], new Map(Object.entries(states.halfRead)));

    assert.deepEqual(reading.bookmark, states.halfRead.bookmark);
    assert.deepEqual([reading.current, reading.next, reading.isHalfRead(first)], [first, undefined, true]);
  });

  test(`Continue moves on from a core path that was finished in release ${commit}`, () => {
    const reading = startEditor([first], new Map(Object.entries(states.pastCore)));

    assert.deepEqual(reading.bookmark, states.pastCore.bookmark);
    assert.deepEqual([reading.current, reading.next, reading.isHalfRead(first)], [first, second, false]);
  });
}
