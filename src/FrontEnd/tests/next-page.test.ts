import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { nextPage } from "../saved-work/data/next-page";

const course = readdirSync("../../notebooks").filter((name) => /^\d\d-/.test(name))
  .map((name) => name.replace(".ipynb", ".html")).sort();
const pages = (...numbers: number[]): string[] => numbers.map((number) => course[number]!);
const route = [...pages(0, 1, 2, 3, 4, 8, 10, 12, 13, 15, 16, 14), "shop"];

/** Everything that a reader finishes by following the link from here on. */
function follow(finished: string[]): string[] {
  const next = nextPage(finished.at(-1)!, finished, route, course);
  return next ? follow([...finished, next]) : finished;
}

test("a new reader follows the recommended route", () => assert.deepEqual(follow(pages(0)), route));

test("a reader of the full course stays on it", () => assert.deepEqual(follow(course.slice(0, 6)), course));

test("a reader who began with the services keeps that order", () =>
  assert.deepEqual(follow(pages(0, 1, 12)), [...pages(0, 1, 12, 8, 13, 15, 16, 14), "shop"]));

test("a reader who goes back to the fundamentals skips what is finished", () =>
  assert.deepEqual(follow(pages(0, 1, 12, 8, 2)).slice(5, 9), pages(3, 4, 10, 13)));
