import assert from "node:assert/strict";
import { test } from "node:test";
import type { ReleasedChapter } from "../contract";
import { codeAbove, releasesToOffer, workIn } from "../releases/fit";
import type { CellWork, Edit } from "../saved-work/data/model";

/** Each cell's code is its own hash. */
function chapter(date: string, hashes: Record<string, string>): ReleasedChapter {
  const cells = Object.entries(hashes).map(([id, source]) => ({ cell_type: "code", id, metadata: {}, source }));
  return { date, page: date, hashes, tasks: [], notebook: { cells } };
}

const first = chapter("25 December 2026", { kept: "same", changed: "v1", gone: "g" });
const second = chapter("26 December 2026", { kept: "same", changed: "v2", gone: "g" });
const third = chapter("9 January 2027", { kept: "same", changed: "v3", gone: "g" });
const current = chapter("now", { kept: "same", changed: "v4" });

const editOf = (base: string, code = "mine"): Edit => ({ code, base: { hash: base, code: base } });
const addedAfter = (after: string, code = "mine", order = 1): CellWork =>
  ({ edit: editOf("", code), position: { after, order } });
const workOf = (work: Record<string, CellWork>): Map<string, CellWork> => new Map(Object.entries(work));

const offers: [string, Record<string, CellWork>, ReleasedChapter[]][] = [
  ["code for the current cells", { kept: { edit: editOf("same") }, added: addedAfter("kept") }, []],
  ["a guess for a cell that is gone", { gone: { guess: "2" } }, []],
  ["an edit whose base was never released", { changed: { edit: editOf("draft") } }, []],
  ["an edit of a changed cell", { changed: { edit: editOf("v2") } }, [second]],
  ["an edit without a base", { kept: { edit: { code: "mine" } } }, [first]],
  ["an edit that fits several releases", { gone: { edit: editOf("g") } }, [third]],
  ["a cell added after one that is gone", { added: addedAfter("gone") }, [third]],
  ["edits that all fit one release", { gone: { edit: editOf("g") }, changed: { edit: editOf("v2") } }, [second]],
  ["edits from two releases", { kept: { edit: { code: "mine" } }, changed: { edit: editOf("v2") } }, [second, first]],
  ["a version that was set aside",
    { changed: { edit: editOf("v4", "new"), alternatives: [{ ...editOf("v2"), origin: "edition" }] } }, [second]],
];

for (const [name, work, expected] of offers) {
  test(`the offer for ${name} is ${expected.map(({ date }) => date).join(" and ") || "nothing"}`, () => {
    assert.deepEqual(releasesToOffer([first, second, third], current, workOf(work)), expected);
  });
}

test("a release gets the version that was written for it, and a later one only on request", () => {
  const work = workOf({
    changed: { edit: editOf("v4", "new"), alternatives: [{ ...editOf("v2", "old"), origin: "edition" }] },
  });

  assert.deepEqual(workIn(second, work).get("changed")?.edit, editOf("v2", "old"));
  assert.equal(workIn(third, work).size, 0);
  assert.deepEqual(workIn(third, work, ["changed"]).get("changed")?.edit, editOf("v3", "new"));
});

test("the code above a cell has the reader's edits and added cells in order", () => {
  const work = workIn(second, workOf({
    late: addedAfter("kept", "late", 2), early: addedAfter("kept", "early", 1), changed: { edit: editOf("v2") },
  }));

  assert.deepEqual(codeAbove(second, work, "gone"), ["same", "early", "late", "mine"]);
  assert.deepEqual(codeAbove(second, work, "late"), ["same", "early"]);
  assert.equal(codeAbove(second, work, "unknown"), undefined);
});
