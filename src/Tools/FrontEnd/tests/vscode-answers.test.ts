import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { ANSWERS_FILE, moveAnswers, readAnswers, saveAnswer, UnreadableAnswers } from "../vscode/extension/answers";
import { readSample, releasesWith } from "./work-storage";

function newFolder(context: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "answers-"));
  context.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

test("answers are kept for each notebook, cell and revision", (context) => {
  const folder = newFolder(context);
  const [cap, clocks] = [join(folder, "02-cap.ipynb"), join(folder, "05-clocks.ipynb")];

  saveAnswer(cap, "q-1", { picks: { old: [0, 2] } });
  saveAnswer(clocks, "q-1", { guess: "yes" });
  saveAnswer(cap, "q-1", { picks: { new: [1] } });

  assert.deepEqual(readAnswers(cap), { "q-1": { picks: { old: [0, 2], new: [1] } } });
  assert.deepEqual(readAnswers(clocks), { "q-1": { guess: "yes" } });
  assert.deepEqual(readdirSync(folder), [ANSWERS_FILE]);
});

test("a version 1 file opens, also with a byte order mark, and keeps the fields that we don't know", (context) => {
  const folder = newFolder(context);
  writeFileSync(join(folder, ANSWERS_FILE), '\uFEFF{"version":1,"notebooks":{"a.ipynb":{"run":{"guess":"3","note":"x"}}}}\r\n');

  saveAnswer(join(folder, "a.ipynb"), "run", { guess: "4" });

  assert.deepEqual(readAnswers(join(folder, "a.ipynb")), { run: { guess: "4", note: "x" } });
});

for (const commit of releasesWith("answers")) {
  test(`the answers of release ${commit} open whole, and follow their notebook to a new name and folder`, (context) => {
    const folder = newFolder(context);
    const sample = readSample(`${commit}.answers`);
    writeFileSync(join(folder, ANSWERS_FILE), sample);
    const [first, renamed, moved] = [join(folder, "00-start-here.ipynb"), join(folder, "mine.ipynb"), join(newFolder(context), "a.ipynb")];
    saveAnswer(moved, "of-a-deleted-notebook", { guess: "no" });

    moveAnswers(first, renamed);
    moveAnswers(renamed, moved);

    const { notebooks } = JSON.parse(sample) as { notebooks: Record<string, unknown> };
    for (const [name, answers] of Object.entries(notebooks)) {
      const path = join(folder, name);
      assert.deepEqual(readAnswers(path === first ? moved : path), answers);
    }
    assert.deepEqual([readAnswers(first), readAnswers(renamed)], [{}, {}]);
  });
}

for (const [text, problem] of [
  ['{"version":2}', /newer version/],
  ['{"version":1,', /can't be read/],
  ['{"version":1,"notebooks":{"a.ipynb":{"run":{"guess":3}}}}', /format/],
  ["null", /format/],
] as const) {
  test(`${text} is reported and left as it is`, (context) => {
    const folder = newFolder(context);
    writeFileSync(join(folder, ANSWERS_FILE), text);

    assert.throws(
      () => saveAnswer(join(folder, "a.ipynb"), "run", { guess: "4" }),
      (error) => error instanceof UnreadableAnswers && problem.test(error.message));
    assert.equal(readFileSync(join(folder, ANSWERS_FILE), "utf8"), text);
  });
}
