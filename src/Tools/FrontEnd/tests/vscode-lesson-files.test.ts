import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { idOf, lessonsIn } from "../vscode/extension/lesson-files";

const TEMPLATE_FILE = new URL("../../../Fundamentals.Cli/Editor/Extension/new-lesson.ipynb", import.meta.url);
const TEMPLATE = readFileSync(TEMPLATE_FILE, "utf8");

test("a workspace lists its lessons in any folder, but no damaged file, backup or copy from init", (context) => {
  const workspace = mkdtempSync(join(tmpdir(), "lessons-"));
  context.after(() => rmSync(workspace, { recursive: true }));
  const files = {
    "team/payout.ipynb": `\uFEFF${TEMPLATE}`,
    "damaged.ipynb": TEMPLATE.slice(0, -10),
    ".ipynb_checkpoints/payout.ipynb": TEMPLATE,
    "extras/example.ipynb": TEMPLATE.replace('"lesson": {', '"course": {}, "lesson": {'),
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(workspace, path)), { recursive: true });
    writeFileSync(join(workspace, path), text);
  }

  const lessons = lessonsIn(workspace);

  assert.deepEqual(lessons.map(({ path }) => path), ["team/payout.ipynb"]);
  assert.deepEqual(lessons[0]!.rounds, [{ cell: "round", title: "Place Ann's order twice" }]);
  assert.deepEqual(lessons[0]!.children.map(({ exercise }) => exercise), ["lesson:repair-my-lesson"]);
});

test("an exercise's ID has only the words of its title", () => {
  assert.equal(idOf(" Répare l'ordre 42!"), "lesson:répare-l-ordre-42");
});
