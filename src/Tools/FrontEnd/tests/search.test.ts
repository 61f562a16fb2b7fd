import assert from "node:assert/strict";
import { test } from "node:test";
import type { Entry, Highlighted } from "../search/entries";
import { createSearch } from "../search/search";

function entry(kind: Entry["kind"], title: string, ...texts: string[]): Entry {
  const passages = texts.map((text, at) => ({ anchor: `p.${at}`, text, isCode: false }));
  return { kind, page: `${kind}.html`, pageTitle: "Page", title, anchor: "top", passages };
}

const search = await createSearch([
  entry("section", "Backoff", "Clients wait in the background.", "A storm of retries overloads the <server>."),
  entry("section", "Long", `${"before ".repeat(40)}needle ${"after ".repeat(60)}`),
  entry("term", "retry", "Sending a request again."),
  entry("api", "HashRing.AddNode", "Adds a server."),
]);

const urls = (query: string) => search(query).results.map((result) => result.url);
const marked = (text: Highlighted = []) =>
  text.map((piece) => (piece.isMatch ? `[${piece.text}]` : piece.text)).join("");

test("a match in a title links to the heading, and any other match to its paragraph", () => {
  assert.deepEqual(urls("retries"), ["term.html#top", "section.html#p.1"]);
  assert.deepEqual(urls("back"), ["section.html#top"]);
});

test("a section with all of the words hides those with only some", () => {
  assert.deepEqual(urls("clients retries"), ["section.html#p.0"]);
});

test("if no section has all of the words, those with some are found", () => {
  assert.deepEqual(urls("threadpool storm"), ["section.html#p.1"]);
});

test("a question finds what its topic finds", () => {
  assert.equal(urls("Why do my clients wait when it retries?")[0], "section.html#p.0");
  assert.deepEqual(urls("the"), ["section.html#p.0"]);
});

test("a word finds its other forms, and with other words also its synonyms", () => {
  assert.deepEqual(urls("overloading"), ["section.html#p.1"]);
  assert.deepEqual(urls("customers waited"), ["section.html#p.0"]);
  assert.deepEqual(urls("customers"), []);
});

test("a symptom or a definition finds the section that it links to, and a symptom is no result itself", async () => {
  const find = await createSearch([
    { ...entry("section", "Other", "Our printer is out of paper, and its bills are late."), anchor: "other" },
    entry("section", "Idempotency", "Send a key."),
    { ...entry("symptom", "Billed twice", "Our buyers were billed twice"), links: ["section.html#top"] },
    { ...entry("term", "inbox", "A table of handled IDs."), links: ["section.html#top"] },
  ]);
  const titles = (query: string) => find(query).results.map(({ title }) => title.map(({ text }) => text).join(""));

  assert.deepEqual(titles("why do we bill a buyer again"), ["Idempotency", "Other"]);
  assert.deepEqual(titles("handled").sort(), ["Idempotency", "inbox"]);
});

test("an API name is found whole, by its parts and by a prefix", () => {
  for (const query of ["HashRing.AddNode", "ring node", "hashr"]) assert.deepEqual(urls(query), ["api.html#top"]);
});

test("a typo still finds the word", () => {
  assert.deepEqual(urls("overlods"), ["section.html#p.1"]);
});

test("a query without words finds nothing", () => {
  for (const query of ["", "  ", "(*[\\"]) assert.deepEqual(search(query), { results: [], total: 0 });
});

test("a snippet marks the matches and keeps all other text", () => {
  assert.equal(marked(search("retry storm").results[0]?.snippet), "A [storm] of [retries] overloads the <server>.");
});

test("a long paragraph is cut around the match", () => {
  assert.equal(marked(search("needle").results[0]?.snippet), `…${"before ".repeat(7)}[needle]${" after".repeat(20)}…`);
});
