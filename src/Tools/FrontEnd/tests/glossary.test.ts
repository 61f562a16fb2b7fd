import assert from "node:assert/strict";
import { test } from "node:test";
import { TermFinder } from "../page/glossary/terms";

const entries =
  [["term"], ["quorum"], ["sloppy quorum"], ["conditional write", "CAS"], ["no-op entry"], ["N+1 problem"]]
  .map(([term = "", ...aliases]) => ({ term, aliases, definition: "", notebooks: ["07-consensus"] }));

function found(text: string): string[] {
  const uses = new TermFinder(entries, "07-consensus").usedIn(text);
  return uses.map(({ entry, start, end }) => `${text.slice(start, end)}=${entry.term}`);
}

test("the longest term wins, also capitalized or in the plural", () => {
  assert.deepEqual(
    found("Sloppy quorums, a quorum, CAS, no-op entries and the N+1 problem"),
    ["Sloppy quorums=sloppy quorum", "quorum=quorum", "CAS=conditional write",
      "no-op entries=no-op entry", "N+1 problem=N+1 problem"],
  );
});

test("everyday words and parts of other words aren't terms", () => {
  assert.deepEqual(found("In the long term, a cas or CASE is quorum-based."), []);
});

test("a bold everyday word is a term only in a notebook that explains it", () => {
  assert.equal(new TermFinder(entries, "07-consensus").defined("Terms")?.term, "term");
  assert.equal(new TermFinder(entries, "01-fallacies").defined("Terms"), undefined);
});
