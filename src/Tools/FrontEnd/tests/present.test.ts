import assert from "node:assert/strict";
import { test } from "node:test";
import { Memory } from "../present/memory";
import { type Kind, type Piece, toSteps } from "../present/steps";
import { formatRemaining } from "../present/timer";

interface Block extends Piece<Block> {
  name: string;
  height: number;
}

const block = (kind: Kind, name: string, height = 1, more: Partial<Block> = {}): Block => ({ kind, name, height, ...more });
const paragraph = (name: string, words = 30): Block => block("paragraph", name, 1, { words });
const key = (name: string, more: Partial<Block> = {}): Block => block("key", name, 1, { words: 60, ...more });

/** Lays blocks out on a screen that is 10 high. A step's ending follows a plus, and its notes are in parentheses. */
function layOut(...blocks: Block[]): string[] {
  const names = (some: Block[]): string => some.map(({ name }) => name).join(" ");
  const fits = (shown: Block[]): boolean => shown.reduce((sum, { height }) => sum + height, 0) <= 10;
  return toSteps(blocks, fits, (shown) => shown.some(({ name }) => name === "wide"))
    .map(({ blocks, ending, notes }) =>
      names(blocks) + (ending.length > 0 ? ` + ${names(ending)}` : "") + (notes.length > 0 ? ` (${names(notes)})` : ""));
}

test("a heading starts a step and stays with what follows, however tall", () => {
  const steps = layOut(key("a"), block("heading", "h2"), block("heading", "h3"), block("code", "long", 30));
  assert.deepEqual(steps, ["a", "h2 h3 long"]);
});

test("a list is split only if it doesn't fit on a step of its own", () => {
  const list = (height: number): Block =>
    block("text", "list", 3 * height, { parts: ["x", "y", "z"].map((name) => block("text", name, height)) });
  assert.deepEqual(layOut(key("a", { height: 5 }), list(3)), ["a", "list"]);
  assert.deepEqual(layOut(key("a", { height: 5 }), list(4)), ["a x", "y z"]);
});

test("code shows a short introduction that fits, and other paragraphs become notes", () => {
  const section = (words: number, height: number): string[] =>
    layOut(block("heading", "h"), paragraph("aside"), paragraph("intro", words), block("code", "code", height));
  assert.deepEqual(section(60, 8), ["h intro code (aside)"]);
  assert.deepEqual(section(61, 8), ["h code (aside intro)"]);
  assert.deepEqual(section(60, 9), ["h code (aside intro)"]);
  assert.deepEqual(section(60, 10), ["h aside (intro)", "code"]);
});

test("definitions are always shown, and a section of plain prose shows its first paragraph", () => {
  const steps = layOut(block("heading", "h1"), key("a"), key("b"), block("heading", "h2"), paragraph("c"), paragraph("d"));
  assert.deepEqual(steps, ["h1 a", "b", "h2 c (d)"]);
});

test("a timer is shown with its task, which comes back if the stub has taken its place", () => {
  const exercise = (storyHeight: number, stubHeight: number): string[] => layOut(
    block("heading", "h"), block("text", "story", storyHeight), block("text", "rules"),
    block("exercise", "stub", stubHeight), block("timer", "timer"));
  assert.deepEqual(exercise(1, 6), ["h story rules stub timer"]);
  assert.deepEqual(exercise(1, 9), ["h story rules", "stub", "h story rules timer"]);
  assert.deepEqual(exercise(9, 9), ["h story", "rules stub", "rules timer"]);
});

test("a prompt's timer shares its step, without the rest of its section", () => {
  const task = block("text", "task");
  const timer = block("timer", "timer", 1, { subject: task });
  assert.deepEqual(layOut(block("heading", "h"), block("figure", "game"), task, timer), ["h game", "task timer"]);
});

test("only the first paragraph after a single result is shown with it", () => {
  const [one, two] = [block("figure", "one"), block("figure", "two")];
  assert.deepEqual(layOut(one, paragraph("why"), key("term"), paragraph("more")), ["one + why", "term (more)"]);
  assert.deepEqual(layOut(one, paragraph("why", 61)), ["one (why)"]);
  assert.deepEqual(layOut(one, two, key("term")), ["one", "two", "term"]);
  assert.deepEqual(layOut(one, block("code", "code"), two, key("term")), ["one", "code", "two", "term"]);
  assert.deepEqual(layOut(one, block("code", "code"), key("term")), ["one", "code term"]);
  assert.deepEqual(layOut({ ...one, varies: true }, key("term")), ["one", "term"]);
});

test("a paragraph that names one of several pictures is shown with that one", () => {
  const steps = layOut(block("figure", "lost"), block("figure", "doubled"),
    key("at-most-once", { pictures: [0] }), key("both", { pictures: [0, 1] }), key("at-least-once", { pictures: [1] }));
  assert.deepEqual(steps, ["lost + at-most-once", "doubled + at-least-once", "both"]);
});

const [prompt, poll, answer] = [block("prompt", "predict"), block("poll", "vote", 2), block("answer", "answer", 2)];

test("a vote shows its facts and code, and its answer and explanation end the result's step", () => {
  const around = (result: Block): string[] =>
    layOut(block("heading", "h"), paragraph("facts"), prompt, block("code", "code", 5), poll, result, answer, paragraph("why"));
  assert.deepEqual(around(block("output", "table")), ["h facts predict code vote", "code table + answer why"]);
  assert.deepEqual(around(block("figure", "chart")), ["h facts predict code vote", "chart + answer why"]);
});

test("a vote on a call repeats the definitions from earlier in its section", () => {
  const steps = layOut(block("code", "store", 6), block("figure", "sketch"),
    prompt, block("call", "run"), poll, block("figure", "result"));
  assert.deepEqual(steps.at(-2), "predict run vote", "code with a result of its own is another experiment");
  const defined = layOut(block("code", "store", 6), block("call", "draw"), block("figure", "sketch"),
    prompt, block("call", "run"), poll, block("figure", "result"));
  assert.deepEqual(defined, ["store", "draw sketch", "store predict run vote", "result"]);
});

test("facts that a vote has no room for get the step before it", () => {
  const steps = layOut(paragraph("facts", 90), prompt, block("code", "code", 7), poll, block("figure", "chart"));
  assert.deepEqual(steps, ["facts", "predict code vote", "chart"]);
});

test("code that a vote has to wrap gets the step before it too", () => {
  const steps = layOut(block("heading", "h"), prompt, block("code", "wide", 5), poll, block("figure", "chart"));
  assert.deepEqual(steps, ["h wide", "predict wide vote", "chart"]);
});

test("a prompt to change code shows that code again", () => {
  const code = block("code", "code", 5);
  const change = block("text", "change", 1, { subject: code });
  assert.deepEqual(layOut(code, block("figure", "chart"), change), ["code", "chart", "code change"]);
});

test("a live picture has its step to itself, right after the code that it runs", () => {
  const design = block("code", "design", 6);
  const game = [block("call", "fold"), block("figure", "game", 1, { varies: true, design })];
  assert.deepEqual(layOut(design, ...game), ["design", "fold game"]);
  assert.deepEqual(layOut(design, key("rules", { height: 5 }), ...game), ["design", "rules", "design", "fold game"]);
  const withoutDesign = layOut(block("heading", "h"), paragraph("story"), block("figure", "game", 1, { varies: true }));
  assert.deepEqual(withoutDesign, ["h story", "game"]);
});

test("a vote on a live picture shows its design, even if the facts then need the step before", () => {
  const design = block("code", "design", 6);
  const game = block("figure", "game", 1, { varies: true, design });
  const steps = layOut(block("heading", "h"), paragraph("facts"), design, prompt, block("call", "fold"), poll, game);
  assert.deepEqual(steps, ["h facts", "design predict vote", "fold game"]);
});

function tabWith(stored?: string): { items: Map<string, string>; open(): Memory } {
  const items = new Map(stored === undefined ? [] : [["present /a.html", stored]]);
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => void items.set(key, text),
  };
  return { items, open: () => new Memory(() => storage, "/a.html") };
}

test("the place, the votes and the timers outlast the page, until the host starts over", () => {
  const tab = tabWith();
  const first = tab.open();
  first.place = "7.2";
  first.saveVotes("poll", ["9", "4"]);
  first.saveTimer("task", { elapsedMs: 500, startedAt: 9000 });
  const second = tab.open();
  assert.deepEqual([second.place, second.votesOn("poll"), second.votesOn("other")], ["7.2", ["9", "4"], []]);
  assert.deepEqual(second.timerOf("task"), { elapsedMs: 500, startedAt: 9000 });
  second.clear();
  assert.deepEqual(tab.open().timerOf("task"), { elapsedMs: 0, startedAt: undefined });
  assert.deepEqual([tab.open().place, tab.open().votesOn("poll")], ["", []]);
});

test("a record from before timers were kept still opens", () => {
  const memory = tabWith('{"version":1,"place":"7.2","votes":{"poll":["9","4"]}}').open();
  assert.deepEqual([memory.place, memory.votesOn("poll")], ["7.2", ["9", "4"]]);
});

test("a damaged record is replaced, a newer one is left alone, and presenting works without storage", () => {
  const [damaged, newer] = [tabWith('{"version":1,"place":3}'), tabWith('{"version":2}')];
  const blocked = new Memory(() => { throw new Error("Denied"); }, "/a.html");
  for (const memory of [damaged.open(), newer.open(), blocked]) memory.place = "2";
  assert.deepEqual([damaged.open().place, [...newer.items.values()], blocked.place], ["2", ['{"version":2}'], "2"]);
});

test("the timer counts down, and then counts the extra time", () => {
  assert.deepEqual([300_000, 299_001, 9000, 0, -999, -61_000].map(formatRemaining),
    ["5:00", "5:00", "0:09", "0:00", "0:00", "+1:01"]);
});
