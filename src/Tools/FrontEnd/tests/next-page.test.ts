import assert from "node:assert/strict";
import { test } from "node:test";
import { nextPage } from "../saved-work/data/next-page";

const route = ["04", "05", "06", "08", "shop", "18"].map((name) => ({ name, isOptional: ["05", "06"].includes(name) }));

function after(current: string, ...finished: string[]): string | undefined {
  const page = route.find(({ name }) => name === current) ?? { name: current, isOptional: false };
  return nextPage(route, page, ({ name }) => finished.includes(name))?.name;
}

test("a new reader follows the route to its end, without the optional chapters", () =>
  assert.deepEqual(["04", "08", "shop", "18"].map((page) => after(page)), ["08", "shop", "18", undefined]));

test("a reader who has chosen an optional chapter goes on by number", () =>
  assert.deepEqual(["05", "06"].map((page) => after(page)), ["06", "08"]));

test("a reader who goes back skips what is finished", () => assert.equal(after("04", "08"), "shop"));

test("nothing follows a page that isn't on the route", () => assert.equal(after("mine"), undefined));
