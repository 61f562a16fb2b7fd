// Carries what VS Code remembers about a workspace through an export: the reader's place, the marks on out-of-date
// results, and what Undo can bring back. VS Code keeps these outside the folder, under its full path.
import { existsSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import type { Memento } from "vscode";
import { entries, object, parseJson, versioned } from "../../saved-work/data/shape";
import { hash } from "../../shared/hash";
import type { Bookmark } from "./reading";

const VERSION = 1;
export const STATE_FILE = ".fundamentals/editor-state.json";

/** Stands for the workspace's URI in a key. */
const WORKSPACE = "workspace:";
/** The other keys say how far the editor has been set up, which has to happen again. */
const CARRIED = /^(bookmark$|(half-read|place|cells|backup|restored) )/;

export interface Folder {
  path: string;
  uri: string;
}

const stateFile = versioned(VERSION, object({ state: entries((value) => value) }));

export function packState(state: Memento, workspace: Folder): string {
  const toRelative = (path: string): string => relative(workspace.path, path).replaceAll(sep, "/");
  const packed = state.keys().filter((key) => CARRIED.test(key)).map((key) =>
    [key.replace(`${workspace.uri}/`, `${WORKSPACE}/`), withPath(key, state.get(key), toRelative)] as const);
  return JSON.stringify({ version: VERSION, state: Object.fromEntries(packed) });
}

/**
 * Takes in the state of an unpacked export, once. It throws if the file can't be read.
 * The file stays, because the clone's window has a state of its own and may come first.
 */
export function unpackState(state: Memento, workspace: Folder): void {
  const file = join(workspace.path, STATE_FILE);
  if (!existsSync(file)) return;
  const json = readFileSync(file, "utf8");
  if (state.get("unpacked") === hash(json)) return;
  const packed = parseJson(json, stateFile).state;
  const toFull = (path: string): string => join(workspace.path, path);
  for (const [key, value] of packed.filter(([name]) => CARRIED.test(name))) {
    void state.update(key.replace(`${WORKSPACE}/`, () => `${workspace.uri}/`), withPath(key, value, toFull));
  }
  void state.update("unpacked", hash(json));
}

function withPath(key: string, value: unknown, convert: (path: string) => string): unknown {
  return key === "bookmark" ? { ...value as Bookmark, path: convert((value as Bookmark).path) } : value;
}
