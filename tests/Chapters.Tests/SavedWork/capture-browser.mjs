// Usage: node capture-browser.mjs COMMIT BOOK_URL
// Uses a release's book as a reader would, and writes what it stored and shared next to this script:
// COMMIT.storage.json, COMMIT.export.json, COMMIT.links.json and COMMIT.review.json. Serve the release first, and build
// Chapters.Tests, which brings Playwright. Set CHROMIUM if the browser isn't /usr/bin/chromium.
// The cells and buttons named here are those of the newest release.
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { chromium } from "../../../artifacts/bin/Chapters.Tests/.playwright/package/index.mjs";
import { winAndFix } from "./capture-round.mjs";

const [commit, book] = process.argv.slice(2);
if (!book) throw new Error("Usage: node capture-browser.mjs COMMIT BOOK_URL");

const HELPER = "// Qui a perdu ça? ✓\nbool IsDrop(TraceEvent e) => e.Kind == TraceKind.Drop;";
const answerWith = (filter) => `IEnumerable<string> Find(Trace trace) =>
    trace.Events.Where(${filter}).Select(e => e.Message!.To);

Chapter00.DroppedMessages.Check(Find)`;

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--disable-background-networking"],
});
let page = await newVisitor();

const button = (name) => page.getByRole("button", { name, exact: true });
const cell = (key) => page.locator(`.cell[data-key="${key}"]`);
const pathOf = (name) => fileURLToPath(new URL(`${commit}.${name}.json`, import.meta.url));
const save = (name, value) => writeFileSync(pathOf(name), `${JSON.stringify(value, null, 1)}\n`);

async function newVisitor() {
  // With reduced motion, the playground moves only when it is told to.
  const visitor = await browser.newPage({ reducedMotion: "reduce" });
  visitor.setDefaultTimeout(600_000);
  return visitor;
}

async function open(address) {
  await page.goto("about:blank");
  await page.goto(new URL(address, book).href);
  await page.locator("html[data-ready=true]").waitFor({ state: "attached" });
}

async function unfold(key) {
  await page.locator("details", { has: cell(key) }).evaluateAll((folds) => {
    for (const fold of folds) fold.open = true;
  });
}

async function edit(key, code) {
  await unfold(key);
  if (await cell(key).locator(".cm-content").count() === 0) await cell(key).locator(".edit").click();
  await cell(key).locator(".cm-content").fill(code);
}

async function solve(key) {
  await unfold(key);
  await cell(key).locator(".run").click();
  await cell(key).locator(".outputs").getByText("✔ Solved").waitFor();
}

async function solveStage() {
  await open("challenges/solutions/1-unique-ids.html");
  const solution = await cell("stage1-solution").locator(".code > pre code").textContent();
  await open("challenges/1-unique-ids.html");
  await edit("node", solution.slice(0, solution.lastIndexOf("Challenge1.")).trim());
  await solve("stage1-check");
}

async function guess() {
  await cell("heal-run").locator(".picks").getByText("2 books").click();
  await cell("race").locator(".guess .show").click();
  await cell("search").locator(".picks").getByText("yes").click();
}

async function playRound() {
  await winAndFix(cell("restart-attack").locator("control-panel"), async (code) => {
    await edit("web-server", code);
    await cell("web-server").locator(".run").click();
  });
}

/** The shared answer needs an added cell, so the link holds both kinds of cell. */
async function shareAnswer() {
  await cell("heal-run").locator(".add-cell").click();
  await page.locator(".added .cm-content:focus").fill(HELPER);
  await edit("ex1-stub", answerWith("IsDrop"));
  await cell("ex1-stub").locator(".share").click();
  const link = await page.locator(".share-link input").inputValue();
  return { link: link.slice(book.length), code: [HELPER, answerWith("IsDrop")] };
}

async function keepBothAnswers(link) {
  await edit("ex1-stub", answerWith("e => IsDrop(e)"));
  await open(link);
  await button("Try it").click();
  await button("Keep a copy").click();
}

/** Picks the right option or a wrong one, and returns the question's key. */
async function pick(question, isRight) {
  const { key, right } = JSON.parse(await question.getAttribute("data-question"));
  await question.locator("button.option").nth(isRight ? right : (right + 1) % 3).click();
  return key;
}

/** Leaves one question wrong, corrects another, and gets the rest right. That adds the chapter to the review. */
async function answerQuestions() {
  const [missed, corrected, ...others] = await page.locator(".question[data-question]").all();
  for (const question of [missed, corrected]) await pick(question, false);
  for (const question of [corrected, ...others]) await pick(question, true);
}

/** Takes the review two days later with one miss, and records when the book says that each question comes back. */
async function review() {
  const noon = `${new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10)}T12:00`;
  await page.clock.setFixedTime(new Date(noon));
  await open("review.html");
  const panel = page.locator(".review-panel");
  const comesBack = {};
  for (let index = 0; await panel.locator(".question").count() > 0; index++) {
    const key = await pick(panel.locator(".question"), index !== 1);
    comesBack[key] = (await panel.locator(".outcome").textContent()).match(/comes back (.*?)\./)[1];
    await panel.locator(".outcome .primary").click();
  }
  const paused = page.locator(".review-chapters").getByLabel(/^04 /);
  await paused.check();
  await paused.uncheck();
  return { noon, comesBack };
}

/** Leaves one edit under Recently discarded. */
async function discardAnEdit() {
  await edit("heal-run", "// An edit that I took back.");
  await cell("heal-run").getByRole("button", { name: "Undo changes" }).click();
}

async function changeSettingsAndExport() {
  const anchor = "three-things-to-remember";
  await open("00-start-here.html");
  await page.locator(`#${anchor}`).evaluate((heading) => heading.scrollIntoView({ behavior: "instant" }));
  await page.waitForFunction((id) => window.book.work.store.bookmark.anchor === id, anchor);
  await open("index.html");
  await page.locator("button.theme").click();
  await page.evaluate(() => window.book.setAsking(false));
  await button("Your work").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button("Export all work").click()]);
  await download.saveAs(pathOf("export"));
}

async function openPlayground(fragment) {
  await open(`playground.html#${fragment}`);
  await page.locator("[data-state=ready]:not(.opening)").waitFor();
}

async function solveMission(id) {
  await openPlayground(`mission=${id}`);
  await page.getByLabel("Speed").selectOption("4");
  if (await page.locator(".pg-steps button:visible").count() === 0) await page.getByText("Walk me through it").click();
  await page.locator(".pg-steps button").last().click();
  await page.locator(".pg-lesson").waitFor();
}

/** Takes an action from the first menu that offers it, trying the nodes and keys in turn from an index. */
async function choose(action, index) {
  const parts = await page.locator("[data-node], [data-key]").all();
  for (const at of parts.keys()) {
    await parts[(index + at) % parts.length].click();
    const item = page.locator(".pg-menu").getByRole("button", { name: new RegExp(`^${action}`) }).first();
    if (await item.count()) return item.click();
    await page.keyboard.press("Escape");
  }
  if (action === "Heal" && await page.locator(".pg-heal:visible[aria-disabled=false]").count()) {
    await page.locator(".pg-heal").click();
  }
}

/** Takes every kind of action that the system offers, and records what the link then shows. */
async function play(fragment) {
  await openPlayground(fragment);
  // After a step, an action no longer starts the playback.
  await button("Step").click();
  const actions = "Write Slow Partition Write Read Crash Add Write Rejoin Heal Restart Remove Read".split(" ");
  for (const [index, action] of actions.entries()) {
    await choose(action, index);
    for (let step = 0; step < 4; step++) await button("Step").click();
  }
  await button("Share").click();
  const link = new URL(await page.locator(".pg-dialog input").inputValue()).hash.slice(1);
  await openPlayground(link);
  const values = await page.locator(".pg-node .value").allTextContents();
  const log = await page.locator(".pg-log li").allTextContents();
  return { link, values, log };
}

await solveStage();
await open("00-start-here.html");
await guess();
await playRound();
const shared = await shareAnswer();
await keepBothAnswers(shared.link);
await solve("ex1-stub");
await edit("task-1-make", "var built = \"by me\";");
await discardAnEdit();
await answerQuestions();
for (const id of ["stale-read", "two-leaders"]) await solveMission(id);
save("review", await review());
await changeSettingsAndExport();
save("storage", await page.evaluate(() => Object.fromEntries(Object.entries(localStorage).sort())));

// The review has stopped the first visitor's clock.
await page.close();
page = await newVisitor();
await openPlayground("");
const menu = await page.locator(".pg-toolbar option").evaluateAll((options) => options.map(({ value }) => value));
const playground = {};
for (const fragment of ["mission=stale-read", ...menu.filter((value) => value.startsWith("preset="))]) {
  playground[fragment] = await play(fragment);
}
save("links", { cell: shared, playground });
await browser.close();
