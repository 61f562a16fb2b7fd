// Compares a reader's notebook with the course's original, as both are on disk.
import { readFileSync } from "node:fs";
import { readAnswers, TICK_PREFIX } from "./answers";

export interface FileCell {
  id: string;
  cell_type: string;
  metadata: Record<string, unknown>;
  source: string | string[];
  execution_count?: number | null;
}

interface NotebookFile {
  cells: FileCell[];
  metadata: { course?: { edition?: string } };
}

const read = (file: string): NotebookFile => JSON.parse(readFileSync(file, "utf8").trimStart()) as NotebookFile;

export const cellsIn = (file: string): FileCell[] => read(file).cells;

export const sourceOf = ({ source }: FileCell): string => [source].flat().join("").replaceAll("\r\n", "\n");

/** Whether the reader has edited, run or answered anything. The bytes can't tell, because VS Code reformats a file. */
export function hasWork(notebook: string, original: string): boolean {
  const contentOf = (file: string): string =>
    JSON.stringify(cellsIn(file).map((cell) => [cell.cell_type, sourceOf(cell), cell.execution_count ?? 0]));
  // Ticks outlast a replacement, so they are no reason for one.
  const hasAnswers = Object.keys(readAnswers(notebook)).some((key) => !key.startsWith(TICK_PREFIX));
  return hasAnswers || contentOf(notebook) !== contentOf(original);
}

/** Reads which version of the course's notebook a file started as. It throws if the file can't be read. */
export function editionIn(file: string): string | undefined {
  return read(file).metadata.course?.edition;
}

/**
 * Finds the original cells that are missing directly above and below one of the reader's cells.
 * @param keys The keys of the reader's cells, in order.
 */
export function missingAround(
  originals: readonly FileCell[], keys: readonly string[], index: number,
): { above: FileCell[]; below: FileCell[] } {
  const place = originals.findIndex(({ id }) => id === keys[index]);
  if (place < 0) return { above: [], below: [] };
  const isPresent = ({ id }: FileCell): boolean => keys.includes(id);
  const [before, after] = [originals.slice(0, place), originals.slice(place + 1)];
  const end = after.findIndex(isPresent);
  return { above: before.slice(before.findLastIndex(isPresent) + 1), below: end < 0 ? after : after.slice(0, end) };
}
