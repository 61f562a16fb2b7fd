// The exercises that the reader has solved. Only a chapter's core path counts toward its tick.
import { unwatchFile, watchFile } from "node:fs";
import { dirname, join } from "node:path";
import type { Disposable } from "vscode";
import { hasTick } from "../../saved-work/data/tick";
import type { Course, Entry } from "../contract";
import { ANSWERS_FILE } from "./answers";
import { findWorkspace, readJson } from "./workspace";

const PROGRESS_FILE = ".progress.json";

/** Counts an exercise, or a notebook's exercises apart from the optional ones. */
export function progressOf(entry: Entry): { solved: number; count: number; isTicked: boolean } {
  const counted = [entry, ...entry.children.filter(({ isOptional }) => !isOptional)];
  const [exercises, solved] = [counted.flatMap(({ exercise }) => exercise ?? []), solvedBeside(entry.path!)];
  return {
    solved: exercises.filter((exercise) => solved.includes(exercise)).length,
    count: exercises.length,
    isTicked: hasTick(exercises, entry.earlierTicks ?? [], solved),
  };
}

/** Polls the files with ticks, because VS Code's watcher can start seconds late and doesn't report earlier changes. */
export function watchProgress({ outline }: Course, onChange: () => void): Disposable[] {
  const workspace = findWorkspace();
  if (workspace === undefined) return [];
  return [join(workspace, ANSWERS_FILE), ...new Set(outline.flatMap(progressFilesOf))]
    .map((file) => poll(file, onChange));
}

/** Polls the ticks of the lessons in a folder. */
export const watchTicksIn = (folder: string, onChange: () => void): Disposable[] =>
  [ANSWERS_FILE, PROGRESS_FILE].map((name) => poll(join(folder, name), onChange));

function poll(file: string, onChange: () => void): Disposable {
  watchFile(file, { interval: 500, persistent: false }, onChange);
  return { dispose: () => unwatchFile(file, onChange) };
}

function progressFilesOf({ exercise, path, children }: Entry): string[] {
  return exercise ? [progressFileBeside(path!)] : children.flatMap(progressFilesOf);
}

function progressFileBeside(notebook: string): string {
  return join(findWorkspace() ?? "", dirname(notebook), PROGRESS_FILE);
}

// A check reports a damaged file when it tries to save to it.
function solvedBeside(notebook: string): unknown[] {
  try {
    const { solved } = readJson(progressFileBeside(notebook)) as { solved: unknown };
    return Array.isArray(solved) ? solved : [];
  } catch {
    return [];
  }
}
