// Usage: node capture-editor.mjs COMMIT CHECKOUT
// Uses a release's VS Code extension as a reader would, and writes what it stored next to this script:
// COMMIT.kept.zip (a "-mine" notebook with its answers), COMMIT.answers.json, COMMIT.editor.json (the bookmarks) and
// COMMIT.editor-state.json (what an export carries).
// Build the release in CHECKOUT and Chapters.Tests here, and set FUNDAMENTALS_CODE_SERVER. Needs zip and unzip.
// Set CHROMIUM if the browser isn't /usr/bin/chromium. The cells and buttons named here are the newest release's.
import { execFileSync, spawn } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { chromium } from "../../../artifacts/bin/Chapters.Tests/.playwright/package/index.mjs";
import { GOAL, winAndFix } from "./capture-round.mjs";

const [commit, checkout] = process.argv.slice(2);
const codeServer = process.env.FUNDAMENTALS_CODE_SERVER;
if (!checkout || !codeServer) {
  throw new Error("Usage: FUNDAMENTALS_CODE_SERVER=PATH node capture-editor.mjs COMMIT CHECKOUT");
}

/** Its chapter 00 lacks an exercise, so the extension offers the new version. */
const EARLIER_RELEASE = "88bc5118";
const TIMEOUT_MS = 120_000;

const root = mkdtempSync(join(tmpdir(), "capture-"));
const workspace = join(root, "my-course");
const answers = join(workspace, ".answers.json");
const profile = ["--user-data-dir", join(root, "data"), "--extensions-dir", join(root, "extensions")];
const env = {
  ...process.env,
  PATH: `${dirname(codeServer)}:${process.env.PATH}`,
  XDG_CONFIG_HOME: root,
  XDG_DATA_HOME: root,
  EXTENSIONS_GALLERY: "{}",
};

const pathOf = (name) => fileURLToPath(new URL(name, import.meta.url));
const row = (name) => page.getByRole("treeitem", { name });
const text = () => page.locator("iframe.webview:visible").last().contentFrame().frameLocator("#active-frame");

function install() {
  execFileSync("dotnet", ["artifacts/bin/Fundamentals.Cli/Fundamentals.Cli.dll", "init", workspace], { cwd: checkout });
  const extension = readdirSync(workspace, { recursive: true }).find((name) => name.endsWith(".vsix"));
  execFileSync(codeServer, [...profile, "--install-extension", extension], { env, cwd: workspace, stdio: "pipe" });
  execFileSync("unzip", ["-oj", pathOf(`${EARLIER_RELEASE}.zip`), "workspace/00-start-here.ipynb", "-d", workspace]);
  copyFileSync(pathOf(`${EARLIER_RELEASE}.answers.json`), answers);
  const settings = { "telemetry.telemetryLevel": "off", "chat.disableAIFeatures": true };
  mkdirSync(join(root, "data/User"), { recursive: true });
  writeFileSync(join(root, "data/User/settings.json"), JSON.stringify(settings));
}

async function addressOf(server) {
  for await (const line of createInterface(server.stdout)) {
    const address = /HTTP server listening on (\S+)/.exec(line)?.[1];
    if (address) return address;
  }
  throw new Error("code-server didn't start.");
}

async function until(condition) {
  const deadline = Date.now() + TIMEOUT_MS;
  while (!await condition()) {
    if (Date.now() > deadline) throw new Error(`Gave up waiting for ${condition}`);
    await page.waitForTimeout(250);
  }
}

async function keepEarlierVersion() {
  const exercise = "make the replicas agree";
  await row("Continue").waitFor();
  await row("00 Start here").locator(".collapsible").click();
  await row(exercise).click();
  await page.getByRole("button", { name: "Use the New Version" }).click();
  await row("Your earlier version").waitFor();
  await text().locator("h3", { hasText: exercise }).waitFor();
  rmSync(pathOf(`${commit}.kept.zip`), { force: true });
  execFileSync("zip", ["-9Xj", pathOf(`${commit}.kept.zip`), join(workspace, "00-start-here-mine.ipynb"), answers]);
}

async function answer() {
  const options = [
    text().locator("[data-key=q-green] .option").first(),
    text().locator("[data-key=q-arrivals] .option").first(),
    text().locator("[data-key=heal-predict] .ask button", { hasText: "2 books" }),
  ];
  for (const option of options) {
    const before = readFileSync(answers, "utf8");
    await option.dispatchEvent("click");
    await until(() => readFileSync(answers, "utf8") !== before);
  }
  copyFileSync(answers, pathOf(`${commit}.answers.json`));
}

/** Turns the mouse wheel until something above is in view, because the editor renders only what is near. */
async function scrollUpTo(target) {
  await until(async () => {
    const box = await target.isVisible() ? await target.boundingBox() : null;
    if (box?.y > 150 && box.y < 600) return true;
    await page.mouse.move(375, 500);
    const direction = box?.y >= 600 ? 1 : -1;
    for (let turn = 0; turn < 4; turn++) await page.mouse.wheel(0, 120 * direction);
    return false;
  });
}

async function runWebServer(code) {
  const line = page.locator(".view-line", { hasText: /void\sWebServer/ }).first();
  await scrollUpTo(line);
  await line.click();
  // VS Code sends Ctrl+A to an output until it hears that the focus has left.
  await until(async () => {
    await page.keyboard.press("Control+a");
    return await page.locator(".monaco-editor.focused .selected-text").count() > 0;
  });
  await page.keyboard.insertText(code);
  await page.keyboard.press("Control+Enter");
}

async function playRound() {
  const panel = text().locator("control-panel", { hasText: GOAL });
  await scrollUpTo(panel);
  await winAndFix(panel, runWebServer);
  await until(() => ['"won"', '"fixed"'].every((feat) => readFileSync(answers, "utf8").includes(feat)));
  await page.locator(".tab.active.dirty").waitFor({ state: "detached" });
}

/** Runs in the page, because code-server keeps an extension's workspace state in the browser. */
async function readState() {
  const resultOf = (request) => new Promise((resolve) => {
    request.onsuccess = () => resolve(request.result);
  });
  for (const { name } of await indexedDB.databases()) {
    if (!name.startsWith("vscode-web-state-db")) continue;
    const database = await resultOf(indexedDB.open(name));
    const values = await resultOf(database.transaction("ItemTable").objectStore("ItemTable").getAll());
    database.close();
    const state = values.find((value) => value.includes('"isPastCore"'));
    if (state) return state;
  }
  return "{}";
}

/** Waits for a bookmark, and returns the whole state without the temporary folder in its paths. */
async function stateWith(isWanted) {
  let state;
  await until(async () => {
    state = JSON.parse((await page.evaluate(readState)).replaceAll(root, ""));
    return state.bookmark && isWanted(state.bookmark);
  });
  return state;
}

async function readToTheEnd() {
  const halfRead = await stateWith(({ cell, isPastCore }) => cell > 0 && !isPastCore);
  await page.mouse.move(375, 500);
  await until(async () => {
    for (let turn = 0; turn < 10; turn++) await page.mouse.wheel(0, 120);
    return row("Go back").isVisible();
  });
  const pastCore = await stateWith(({ isPastCore }) => isPastCore);
  writeFileSync(pathOf(`${commit}.editor.json`), `${JSON.stringify({ halfRead, pastCore }, null, 1)}\n`);
}

async function runCommand(name) {
  await page.keyboard.press("F1");
  await page.locator(".quick-input-box input").fill(`>${name}`);
  await page.locator(".quick-input-list .monaco-list-row", { hasText: name }).first().click();
}

/** Edits every cell, so that it doesn't matter which one is selected. */
async function editTheChapter() {
  const path = join(workspace, "00-start-here.ipynb");
  const notebook = JSON.parse(readFileSync(path, "utf8"));
  for (const cell of notebook.cells) cell.source = [cell.source, "\n\n// Mine."].flat();
  writeFileSync(path, JSON.stringify(notebook));
  await text().getByText("// Mine.").first().waitFor({ state: "attached" });
}

async function replaceWorkAndExport() {
  await editTheChapter();
  await runCommand("Course: Restore This Cell");
  await page.getByText("Restored the cell").first().waitFor();
  await runCommand("Course: Start This Chapter Over");
  await page.getByText("The chapter is as new").first().waitFor();
  await runCommand("Course: Export My Work");
  await page.getByText("Your work is in my-course.zip").first().waitFor();
  const state = execFileSync("unzip", ["-p", "my-course.zip", "*/editor-state.json"], { cwd: workspace });
  writeFileSync(pathOf(`${commit}.editor-state.json`), state);
}

install();
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--disable-background-networking", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
});
const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
page.setDefaultTimeout(TIMEOUT_MS);
const server = spawn(codeServer, [
  ...profile, "--bind-addr", "127.0.0.1:0", "--auth", "none",
  "--disable-telemetry", "--disable-update-check", "--disable-workspace-trust",
], { env });
try {
  await page.goto(`${await addressOf(server)}?folder=${encodeURIComponent(workspace)}`);
  await keepEarlierVersion();
  await readToTheEnd();
  await playRound();
  await answer();
  await replaceWorkAndExport();
} finally {
  await browser.close();
  server.once("exit", () => rmSync(root, { recursive: true, maxRetries: 5 }));
  server.kill();
}
