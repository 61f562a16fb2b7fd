import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test, type TestContext } from "node:test";
import { NewerVersionError } from "../saved-work/data/shape";
import { saveAnswer } from "../vscode/extension/answers";
import { Backups } from "../vscode/extension/backups";
import { CellVersions } from "../vscode/extension/cell-versions";
import { packState, STATE_FILE, unpackState } from "../vscode/extension/editor-state";
import { exportedFiles } from "../vscode/extension/exported-files";
import { type FileCell, hasWork, missingAround } from "../vscode/extension/notebook-files";
import { mementoOf, readSample, releasesWith } from "./work-storage";

function folderWith(context: TestContext, files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), "restoring-"));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) write(join(folder, name), text);
  return folder;
}

function write(path: string, text = ""): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

const cell = (id: string, changes: Partial<FileCell> = {}): FileCell =>
  ({ id, cell_type: "code", metadata: {}, source: "a\nb", execution_count: null, ...changes });
const notebookOf = (...cells: FileCell[]): string => JSON.stringify({ cells });

test("a chapter has work once it's edited, run or answered, but not when it's only reformatted", (context) => {
  const files = {
    original: notebookOf(cell("a")),
    saved: notebookOf(cell("a", { source: ["a\r\n", "b"], metadata: { vscode: {} } })),
    edited: notebookOf(cell("a", { source: "mine" })),
    extended: notebookOf(cell("a"), cell("b")),
    run: notebookOf(cell("a", { execution_count: 1 })),
    answered: notebookOf(cell("a")),
  };
  const folder = folderWith(context, files);
  saveAnswer(join(folder, "answered"), "a", { guess: "2" });

  const withWork = Object.keys(files).filter((name) => hasWork(join(folder, name), join(folder, "original")));

  assert.deepEqual(withWork, ["edited", "extended", "run", "answered"]);
});

test("backups come back newest first, down to the one that a release recorded", async (context) => {
  const folder = folderWith(context, { "released.ipynb": "" });
  const state = mementoOf(new Map([["backup uri", join(folder, "released.ipynb")]]));
  const backups = new Backups(state, folder, "uri");
  const added = await backups.add("02-cap.ipynb");
  write(added);
  await backups.add("never-written.ipynb");

  assert.equal(backups.newest, added);
  await backups.removeNewest();
  assert.equal(backups.newest, join(folder, "released.ipynb"));
  await backups.removeNewest();
  assert.equal(backups.newest, undefined);
});

test("only the deleted cells next to a cell are missing around it, and a moved one isn't", () => {
  const originals = [..."abcdefgh"].map((id) => cell(id));
  const around = (keys: string[], index: number): string[] =>
    Object.values(missingAround(originals, keys, index)).map((cells) => cells.map(({ id }) => id).join(""));

  assert.deepEqual(around(["b", "e", "mine", "g"], 1), ["cd", "f"]);
  assert.deepEqual(around(["b", "g"], 0), ["a", "cdef"]);
  assert.deepEqual(around(["b", "g"], 1), ["cdef", "h"]);
  assert.deepEqual(around(["b", "d", "a", "c"], 0), ["", ""]);
  assert.deepEqual(around(["mine"], 0), ["", ""]);
});

test("an export leaves out what a build wrote, but not the reader's folders of the same name", (context) => {
  const kept = ["bin/run.sh", "notes/bin/a.txt", "notes/obj/a.obj", "shop/App/App.csproj", "shop/App/Data/bin/a.txt"];
  const built = ["shop/App/bin/App.dll", "shop/App/obj/a.json", ".fundamentals/lib/a.dll", "my-course.zip"];
  const folder = folderWith(context, Object.fromEntries([...kept, ...built].map((name) => [name, ""])));

  assert.deepEqual(exportedFiles(folder).sort(), kept);
});

for (const commit of releasesWith("editor")) {
  test(`the place from release ${commit} and the marks follow an export to another folder, once`, (context) => {
    const { halfRead } = JSON.parse(readSample(`${commit}.editor`)) as { halfRead: Record<string, object> };
    const marks = { version: 1, shown: [["run", "signature"]] };
    const away = mementoOf(new Map([...Object.entries(halfRead), ["cells file:///my-course/a.ipynb", marks]]));
    const packed = packState(away, { path: "/my-course", uri: "file:///my-course" });
    const path = folderWith(context, { [STATE_FILE]: packed });
    const home = mementoOf();

    unpackState(home, { path, uri: "file:///home" });

    assert.deepEqual(home.get("bookmark"), { ...halfRead.bookmark, path: join(path, "00-start-here.ipynb") });
    assert.deepEqual(home.get("cells file:///home/a.ipynb"), marks);
    assert.deepEqual(
      home.get("place file:///home/00-start-here.ipynb"), halfRead["place file:///my-course/00-start-here.ipynb"]);
    assert.equal(home.get("welcomed"), undefined);
    void home.update("bookmark", "further on");
    unpackState(home, { path, uri: "file:///home" });
    assert.equal(home.get("bookmark"), "further on");
  });
}

test("the state in an export from a newer version is refused", (context) => {
  const path = folderWith(context, { [STATE_FILE]: '{"version":2}' });

  assert.throws(() => unpackState(mementoOf(), { path, uri: "file:///home" }), NewerVersionError);
});

test("each version of a cell that is replaced is kept once, also for a later window", async () => {
  const state = mementoOf();
  for (const text of ["first", "second", "first"]) await new CellVersions(state, "chapter").keep("cell", text);

  assert.deepEqual(new CellVersions(state, "chapter").of("cell"), ["first", "second"]);
  assert.deepEqual(new CellVersions(state, "another chapter").of("cell"), []);
});
