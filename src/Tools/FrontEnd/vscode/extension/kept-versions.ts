// The reader's earlier versions of a chapter. They stay beside it, where their links and setup.csx still work.
import { constants, copyFileSync, existsSync, mkdirSync, readdirSync } from "node:fs";
import { basename, dirname } from "node:path";
import { copyTicks, moveAnswers } from "./answers";

const KEPT_NAME = /^(.*)-mine(?:-\d+)?\.ipynb$/;

export const isKeptVersion = (notebook: string): boolean => KEPT_NAME.test(basename(notebook));

/** Lists the file names of a notebook's earlier versions, given its full path. */
export function keptVersionsOf(notebook: string): string[] {
  const folder = dirname(notebook);
  if (!existsSync(folder)) return [];
  const stem = basename(notebook, ".ipynb");
  const names = readdirSync(folder).filter((name) => KEPT_NAME.exec(name)?.[1] === stem);
  // A longer name has a higher number.
  return names.toSorted((a, b) => a.length - b.length || a.localeCompare(b));
}

/** Chooses an unused full path for another version of a notebook. */
export function pathToKeep(notebook: string): string {
  const stem = notebook.replace(/\.ipynb$/, "");
  let path = `${stem}-mine.ipynb`;
  for (let number = 2; existsSync(path); number++) {
    path = `${stem}-mine-${number}.ipynb`;
  }
  return path;
}

/**
 * Keeps a notebook and its answers as `backup`, and gives it those of `source`. Its ticks in rounds stay.
 * It never overwrites a backup.
 */
export function replaceFile(notebook: string, source: string, backup: string): void {
  mkdirSync(dirname(backup), { recursive: true });
  copyFileSync(notebook, backup, constants.COPYFILE_EXCL);
  moveAnswers(notebook, backup);
  copyFileSync(source, notebook);
  moveAnswers(source, notebook);
  copyTicks(backup, notebook);
}
