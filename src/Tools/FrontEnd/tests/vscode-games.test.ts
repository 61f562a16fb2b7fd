import assert from "node:assert/strict";
import { test } from "node:test";
import { type CellRole, gameAfter, startOfRound } from "../vscode/extension/games";

const startOfLast = (...cells: CellRole[]): number => startOfRound(cells, cells.length - 1);

test("the next game skips other cells, and none follows the last", () => {
  const cells: CellRole[] = ["heading", "game", "text", "code", "game", "code"];
  assert.deepEqual([gameAfter(cells, 1), gameAfter(cells, 4)], [4, undefined]);
});

test("a round starts at its heading, above its design and its instructions", () =>
  assert.equal(startOfLast("text", "heading", "code", "text", "game"), 1));

test("a game deep in a section starts at the text above it", () =>
  assert.equal(startOfLast("heading", "code", "text", "code", "game"), 2));

test("a round never starts above the previous game", () => {
  assert.equal(startOfLast("heading", "game", "text", "game"), 2);
  assert.equal(startOfLast("heading", "game", "game"), 2);
});
