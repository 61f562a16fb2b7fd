// Finds the lessons that have been written in a workspace or copied into it. docs/lessons.md describes them.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Entry, Round } from "../contract";
import { exportedFiles } from "./exported-files";

interface StoredCell {
  cell_type: string;
  id?: string;
  source: string | string[];
}

interface StoredNotebook {
  cells: StoredCell[];
  metadata: { lesson?: unknown; course?: unknown; episode?: unknown };
}

/** LessonExercise.cs reads the same call. */
const CHECK = /\bRepairExercise\s*\.\s*Check\(\s*(?:title:\s*)?"([^"\\\r\n]+)"\s*,/;
const GAME = /\bNetworkAttack\.Run\(|\.(?:Attack)?Goal\(/;
const GOAL = /Goal\s*[=(]\s*"([^"\\]+?)\.?"/;

/** Gets the title of the exercise that some code checks. */
export const exerciseIn = (code: string): string | undefined => CHECK.exec(code)?.[1];

/** A lesson's cells may never have run, so only their code tells which are games. */
export const startsGame = (code: string): boolean => GAME.test(code);

/** Gets the ID under which RepairExercise.cs saves a tick. */
export const idOf = (title: string): string => `lesson:${title.match(/[\p{L}\p{N}]+/gu)?.join("-").toLowerCase()}`;

/** Lists the rows of the Course view. The course's own example has its place already. */
export function lessonsIn(workspace: string): Entry[] {
  return exportedFiles(workspace).filter(isNotebook).sort().flatMap((path) => {
    try {
      const text = readFileSync(join(workspace, path), "utf8");
      // Most notebooks are chapters, which are slow to parse.
      if (!text.includes('"lesson"')) return [];
      const notebook = JSON.parse(text.trimStart()) as StoredNotebook;
      return notebook.metadata.lesson && !notebook.metadata.course ? [entryOf(path, notebook)] : [];
    } catch {
      // The editor says what is wrong with a damaged notebook when it's opened.
      return [];
    }
  });
}

const isNotebook = (path: string): boolean => path.endsWith(".ipynb") && !/(^|\/)\./.test(path);

const sourceOf = ({ source }: StoredCell): string => [source].flat().join("");

const rowOf = (title: string, path: string): Entry =>
  ({ title, path, heading: null, exercise: null, check: null, isOptional: false, children: [] });

function entryOf(path: string, { cells, metadata }: StoredNotebook): Entry {
  const code = cells.filter(({ cell_type }) => cell_type === "code");
  const text = cells.filter(({ cell_type }) => cell_type === "markdown").map(sourceOf).join("\n");
  const exercises = code.map(sourceOf).flatMap((source) => {
    const [check, title] = CHECK.exec(source) ?? [];
    return check && title ? [{ ...rowOf(title, path), exercise: idOf(title), check }] : [];
  });
  const title = /^# (.+)/m.exec(text)?.[1] ?? path;
  const rounds = code.flatMap(roundIn);
  return { ...rowOf(title, path), rounds, hasEpisode: "episode" in metadata, children: exercises };
}

function roundIn(cell: StoredCell): Round[] {
  const code = sourceOf(cell);
  return cell.id && startsGame(code) ? [{ cell: cell.id, title: GOAL.exec(code)?.[1] ?? "Break it" }] : [];
}
