import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { keptVersionsOf, pathToKeep } from "../vscode/extension/kept-versions";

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
