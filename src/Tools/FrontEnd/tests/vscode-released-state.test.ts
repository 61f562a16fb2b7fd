import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { Backups } from "../vscode/extension/backups";
import { CellVersions } from "../vscode/extension/cell-versions";
import { STATE_FILE, unpackState } from "../vscode/extension/editor-state";
import { mementoOf, readSample, releasesWith } from "./work-storage";

const CHAPTER = "file:///home/00-start-here.ipynb";

for (const commit of releasesWith("editor-state")) {
  test(`an export from release ${commit} has the reader's place and what Undo brings back`, (context) => {
    const path = mkdtempSync(join(tmpdir(), "export-"));
    context.after(() => rmSync(path, { recursive: true }));
    const sample = readSample(`${commit}.editor-state`);
    const backup = join(path, /\.fundamentals\/replaced\/[^"]+/.exec(sample)![0]);
    mkdirSync(join(path, ".fundamentals", "replaced"), { recursive: true });
    writeFileSync(backup, "");
    writeFileSync(join(path, STATE_FILE), sample);
    const state = mementoOf();

    unpackState(state, { path, uri: "file:///home" });

    assert.equal(state.get<{ path: string }>("bookmark")?.path, join(path, "00-start-here.ipynb"));
    assert.match(new CellVersions(state, CHAPTER).of("title")[0]!, /\/\/ Mine\.$/);
    assert.equal(new Backups(state, path, CHAPTER).newest, backup);
  });
}
