import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { exportWork, importWork, MAX_BACKUP_BYTES } from "../saved-work/data/backup";
import { type NotebookCell, notebookWithWork } from "../saved-work/data/download";
import { decodeLink, encodeLink, MAX_LINK_LENGTH } from "../saved-work/data/link";
import type { CellWork } from "../saved-work/data/model";
import { Store } from "../saved-work/data/store";
import { FakeStorage } from "./work-storage";

const base = { hash: "h", code: "book" };
const own = (code: string, after: string, order: number): CellWork =>
  ({ edit: { code, base: { hash: "", code: "" } }, position: { after, order } });

function exported(): string {
  const storage = new FakeStorage({ "guesses /old/b.html": '{"q":"yes"}', "result /old/a.html x": "<b>" });
  const store = new Store(storage, "/old/");
  store.update("a.html", "x", () => ({ edit: { code: "theirs\n✓", base } }));
  store.markSolved(["0.1"]);
  return exportWork(store);
}

test("an import at another path merges with what is there, whatever the file's formatting", async () => {
  const store = new Store(new FakeStorage(), "/new/");
  store.update("a.html", "x", () => ({ edit: { code: "mine", base } }));
  store.markSolved(["0.2"]);
  const file = new Blob(["\uFEFF", JSON.stringify(JSON.parse(exported()), null, "\t").replaceAll("\n", "\r\n")]);

  assert.deepEqual(await importWork(store, file), { cells: 2, solved: 1, missions: 0, rounds: 0, reviews: 0 });

  assert.deepEqual(store.cell("a.html", "x"),
    { edit: { code: "mine", base }, alternatives: [{ code: "theirs\n✓", base, origin: "import" }] });
  assert.deepEqual(store.cell("b.html", "q"), { guess: "yes" });
  assert.deepEqual(store.solved, ["0.1", "0.2"]);
  assert.deepEqual(await importWork(store, file), { cells: 0, solved: 0, missions: 0, rounds: 0, reviews: 0 });
});

test("an export has work that is only in memory, and no output HTML", () => {
  const store = new Store(undefined, "/");
  store.update("a.html", "x", () => ({ guess: "yes" }));

  assert.deepEqual((JSON.parse(exportWork(store)) as { cells: unknown }).cells,
    [{ page: "a.html", cell: "x", work: { guess: "yes" } }]);
  assert.doesNotMatch(exported(), /<b>/);
});

for (const [name, content, message] of [
  ["an empty file", () => "", /damaged: it isn't valid JSON/],
  ["a notebook", () => '{"cells":[]}', /isn't an export from this book/],
  ["a newer file", () => exported().replace('"version": 1', '"version": 2'), /newer edition/],
  ["a bad last entry", () => exported().replace('"yes"', "7"), /cells\[1\]\.work\.guess should be text/],
  ["a page outside the book", () => exported().replace("b.html", "../b.html"), /cells\[1\]\.page should be/],
  ["an oversized file", () => exported().padEnd(MAX_BACKUP_BYTES + 1), /larger than 20 MB/],
] as const) {
  test(`importing ${name} says why it failed and changes nothing`, async () => {
    const storage = new FakeStorage();
    await assert.rejects(importWork(new Store(storage, "/"), new Blob([content()])), message);
    assert.deepEqual(storage.items, {});
  });
}

const shared = [
  { key: "added-1", code: 'var s = "<é😀>";', base: "", position: { after: "x", order: 1.5 } },
  { key: "y", code: "s\n", base: "h" },
];
const linkOf = (json: string): string => `#share=1.${deflateSync(json).toString("base64url")}`;

test("a link carries its cells in URL-safe characters", async () => {
  const link = await encodeLink(shared);

  assert.match(link, /^#share=1\.[\w-]+$/);
  assert.deepEqual(await decodeLink(link), shared);
  assert.deepEqual(await decodeLink(linkOf(JSON.stringify({ cells: shared }))), shared);
});

test("a link that is cut off, mistyped or malformed is reported as damaged", async () => {
  const link = await encodeLink(shared);
  const mistyped = link.slice(0, 30) + (link[30] === "A" ? "B" : "A") + link.slice(31);
  const twice = linkOf(JSON.stringify({ cells: [shared[1], shared[1]] }));
  for (const bad of ["#share=", "#share=1.%", link.slice(0, -6), mistyped, linkOf('{"cells":[7]}'), twice]) {
    await assert.rejects(decodeLink(bad), /damaged or incomplete/, bad);
  }
  await assert.rejects(decodeLink(link.replace("=1.", "=2.")), /newer edition/);
});

test("an oversized link is refused, also when it only expands to that size", async () => {
  const huge = [{ key: "x", code: " ".repeat(5_000_000), base: "" }];
  const bomb = linkOf(JSON.stringify({ cells: huge }));

  assert.ok(bomb.length < MAX_LINK_LENGTH);
  await assert.rejects(decodeLink(bomb), /too large/);
  await assert.rejects(decodeLink("#share=1.".padEnd(MAX_LINK_LENGTH + 1, "A")), /too large/);
  await assert.rejects(encodeLink(huge), /too long for a link/);
});

test("the download has each piece of work in its place, and quotes code that mustn't run", () => {
  const cell = (type: string, id: string, source: string): NotebookCell =>
    ({ cell_type: type, id, metadata: {}, source });
  const notebook = {
    cells: [cell("code", "a", "book"), cell("code", "my-1", "new"), cell("markdown", "m", "## Build it\n\n## Summary")],
  };
  const work = new Map<string, CellWork>([
    ["a", { edit: { code: "mine", base }, guess: "yes" }],
    ["my-1", { edit: { code: "old ```", base } }],
    ["added-1", own("second", "a", 2)],
    ["added-2", own("first", "a", 1)],
    ["added-3", { position: { after: "a", order: 3 } }],
    ["added-4", own("adrift", "gone", 1)],
    ["task", own("built", "task", 0)],
    ["gone", { edit: { code: "orphan" }, guess: "no" }],
  ]);
  const tasks = [{ key: "task", anchor: "build-it", cell: "m", endLine: 2 }];

  const { cells } = notebookWithWork({ notebook, hashes: new Map([["a", "h"], ["my-1", "h2"]]), tasks }, work, ["0.1"]);

  assert.deepEqual(cells.map(({ cell_type, source }) => `${cell_type}: ${[source].flat().join("")}`), [
    "markdown: > **My guess.** yes", "code: mine", "code: first", "code: second",
    "code: new", "markdown: **Another saved version of the cell above.**\n\n````csharp\nold ```\n````",
    "markdown: ## Build it", "code: built", "markdown: ## Summary",
    "markdown: ## Work from an earlier edition",
    "markdown: > **My guess.** no", "markdown: **My edit of the removed cell gone.**\n\n```csharp\norphan\n```",
    "code: adrift", "markdown: > **Solved exercises.** 0.1",
  ]);
  assert.equal(new Set(cells.map(({ id }) => id).filter(Boolean)).size, cells.length);
});

test("an import moves the reader's place to the file's, unless the file is an older copy of their work", async () => {
  const at = (page: string) => ({ page, anchor: "", section: "" });
  const theirs = new Store(new FakeStorage(), "/");
  theirs.bookmark = at("a.html");
  const placeOnly = new Blob([exportWork(theirs)]);
  theirs.update("a.html", "x", () => ({ guess: "yes" }));
  const withWork = new Blob([exportWork(theirs)]);
  const store = new Store(new FakeStorage(), "/");
  const importAtTour = async (file: Blob): Promise<unknown> => {
    store.bookmark = at("tour.html");
    const { place } = await importWork(store, file);
    return [place, store.bookmark.page];
  };

  assert.deepEqual(await importAtTour(placeOnly), ["moved", "a.html"]);
  store.update("tour.html", "y", () => ({ guess: "no" }));
  assert.deepEqual(await importAtTour(withWork), ["moved", "a.html"]);
  assert.deepEqual(await importAtTour(withWork), ["kept", "tour.html"]);
});
