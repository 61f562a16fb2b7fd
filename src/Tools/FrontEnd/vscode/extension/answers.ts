// A learner's predictions, answers and ticks in rounds, in .answers.json beside the notebooks.
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { retryWhileInUse } from "./file-in-use";

const VERSION = 1;
export const ANSWERS_FILE = ".answers.json";
/** Begins the key of a round's ticks, which no cell has. SavedAnswers.cs knows it too. */
export const TICK_PREFIX = "round:";

export interface CellAnswer {
  guess?: string;
  /** The options that were tried, by the question's revision. */
  picks?: Record<string, number[]>;
  /** What the reader has once done in a round. Releases up to 30c6a4aa keep these, but don't read them. */
  won?: boolean;
  fixed?: boolean;
}

interface AnswerFile {
  version: number;
  /** By file name, then by cell ID. */
  notebooks: Record<string, Record<string, CellAnswer> | undefined>;
}

/** The file can't be used, and has been left as it is. */
export class UnreadableAnswers extends Error {}

export function readAnswers(notebook: string): Record<string, CellAnswer> {
  return read(fileOf(notebook)).notebooks[basename(notebook)] ?? {};
}

/** Reads the file again first, because another window may have changed it. */
export function saveAnswer(notebook: string, key: string, change: CellAnswer): void {
  const path = fileOf(notebook);
  const file = read(path);
  const cells = file.notebooks[basename(notebook)] ?? {};
  const picks = change.picks && { picks: { ...cells[key]?.picks, ...change.picks } };
  file.notebooks[basename(notebook)] = { ...cells, [key]: { ...cells[key], ...change, ...picks } };
  write(path, file);
}

/** Gives one notebook's answers to another, in place of any that it has. */
export function moveAnswers(from: string, to: string): void {
  if (from === to) return;
  replaceAnswers(to, read(fileOf(from)).notebooks[basename(from)]);
  replaceAnswers(from, undefined);
}

/** Adds one notebook's ticks in rounds to another's. */
export function copyTicks(from: string, to: string): void {
  const ticks = Object.entries(readAnswers(from)).filter(([key]) => key.startsWith(TICK_PREFIX));
  for (const [key, tick] of ticks) saveAnswer(to, key, tick);
}

function replaceAnswers(notebook: string, cells: Record<string, CellAnswer> | undefined): void {
  const file = read(fileOf(notebook));
  if (cells ?? file.notebooks[basename(notebook)]) {
    write(fileOf(notebook), { ...file, notebooks: { ...file.notebooks, [basename(notebook)]: cells } });
  }
}

function write(path: string, file: AnswerFile): void {
  const temporary = `${path}.${process.pid}.tmp`;
  writeFileSync(temporary, `${JSON.stringify(file, null, 2)}\n`);
  retryWhileInUse(() => renameSync(temporary, path));
}

const fileOf = (notebook: string): string => join(dirname(notebook), ANSWERS_FILE);

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function isAnswer(value: unknown): boolean {
  if (!isObject(value)) return false;
  const { guess = "", picks = {} } = value;
  return typeof guess === "string" && isObject(picks) && Object.values(picks).every(Array.isArray);
}

function read(path: string): AnswerFile {
  if (!existsSync(path)) return { version: VERSION, notebooks: {} };
  let file: unknown;
  try {
    file = JSON.parse(readFileSync(path, "utf8").trimStart());
  } catch (error) {
    throw new UnreadableAnswers(`${path} can't be read: ${(error as Error).message}. Fix or delete it.`);
  }
  if (isObject(file) && Number(file.version) > VERSION) {
    throw new UnreadableAnswers(`${path} is from a newer version of the course. Upgrade, and run \`fundamentals code\` in the terminal.`);
  }
  const isValid = isObject(file) && file.version === VERSION && isObject(file.notebooks)
    && Object.values(file.notebooks).every((cells) => isObject(cells) && Object.values(cells).every(isAnswer));
  if (!isValid) throw new UnreadableAnswers(`${path} isn't in the course's format. Fix or delete it.`);
  return file as AnswerFile;
}
