import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { unzipSync } from "fflate";
import { readAnswers, saveAnswer } from "../vscode/extension/answers";
import { keptVersionsOf, pathToKeep, replaceFile } from "../vscode/extension/kept-versions";
import { hasWork } from "../vscode/extension/notebook-files";
import { readSample, releasesWith, SAMPLES } from "./work-storage";

test("each kept version gets its own name, and stays listed when an older one is deleted", (context) => {
  const folder = mkdtempSync(join(tmpdir(), "kept-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const chapter = join(folder, "02-cap.ipynb");
  writeFileSync(chapter, "");
  writeFileSync(join(folder, "03-pacelc-mine.ipynb"), "");

  writeFileSync(pathToKeep(chapter), "first");
  writeFileSync(pathToKeep(chapter), "second");
  assert.deepEqual(keptVersionsOf(chapter), ["02-cap-mine.ipynb", "02-cap-mine-2.ipynb"]);

  rmSync(join(folder, "02-cap-mine.ipynb"));
  assert.deepEqual(keptVersionsOf(chapter), ["02-cap-mine-2.ipynb"]);
  assert.deepEqual(keptVersionsOf(join(folder, "deleted", "1-unique-ids.ipynb")), []);
});

test("a second replacement that chose the same name fails, and leaves the kept version and its answers", (context) => {
  const folder = mkdtempSync(join(tmpdir(), "kept-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const [chapter, original] = [join(folder, "02-cap.ipynb"), join(folder, "original.ipynb")];
  writeFileSync(chapter, "mine");
  writeFileSync(original, "new");
  saveAnswer(chapter, "run", { guess: "2" });
  const kept = pathToKeep(chapter);
  replaceFile(chapter, original, kept);

  assert.throws(() => replaceFile(chapter, original, kept), { code: "EEXIST" });

  assert.deepEqual([readFileSync(kept, "utf8"), readAnswers(kept)], ["mine", { run: { guess: "2" } }]);
  assert.deepEqual([readFileSync(chapter, "utf8"), readAnswers(chapter)], ["new", {}]);
});

test("a chapter that starts over keeps only its ticks, and undoing that keeps those earned since", (context) => {
  const folder = mkdtempSync(join(tmpdir(), "kept-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const [chapter, original] = [join(folder, "02-cap.ipynb"), join(folder, "original.ipynb")];
  for (const file of [chapter, original]) writeFileSync(file, '{ "cells": [] }');
  saveAnswer(chapter, "run", { guess: "2" });
  saveAnswer(chapter, "round:race:0", { won: true });
  const backup = pathToKeep(chapter);

  replaceFile(chapter, original, backup);
  assert.deepEqual([readAnswers(chapter), hasWork(chapter, original)], [{ "round:race:0": { won: true } }, false]);

  saveAnswer(chapter, "round:race:0", { fixed: true });
  replaceFile(chapter, backup, pathToKeep(chapter));
  assert.deepEqual(readAnswers(chapter), { "run": { guess: "2" }, "round:race:0": { won: true, fixed: true } });
});

for (const commit of releasesWith("editor")) {
  test(`a version that release ${commit} kept is listed, has its answers and isn't overwritten`, (context) => {
    const folder = mkdtempSync(join(tmpdir(), "kept-"));
    context.after(() => rmSync(folder, { recursive: true }));
    const files = unzipSync(readFileSync(new URL(`${commit}.kept.zip`, SAMPLES)));
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
    const chapter = join(folder, "00-start-here.ipynb");
    // capture-editor.mjs starts from these answers.
    const earlier = JSON.parse(readSample("88bc5118.answers")) as { notebooks: Record<string, unknown> };

    const kept = keptVersionsOf(chapter);

    assert.deepEqual(kept, ["00-start-here-mine.ipynb"]);
    assert.deepEqual(readAnswers(join(folder, kept[0]!)), earlier.notebooks["00-start-here.ipynb"]);
    assert.equal(pathToKeep(chapter), join(folder, "00-start-here-mine-2.ipynb"));
  });
}
