// Puts the reader's work into a chapter's notebook.
import type { TaskData } from "../../contract";
import { activeEdit, byPosition, type CellWork, type Edit, unresolved } from "./model";

export interface NotebookCell {
  cell_type: string;
  id?: string;
  metadata: { tags?: string[] };
  source: string | string[];
  [field: string]: unknown;
}

export interface NotebookFile {
  cells: NotebookCell[];
}

export interface Chapter {
  notebook: NotebookFile;
  /** The hash of each code cell, by key. */
  hashes: ReadonlyMap<string, string>;
  tasks: readonly TaskData[];
}

type Work = ReadonlyMap<string, CellWork>;

/** Code that the reader hasn't accepted, or whose cell is gone, is quoted in Markdown so that it doesn't run. */
export function notebookWithWork(chapter: Chapter, work: Work, solved: readonly string[]): NotebookFile {
  const { notebook, hashes, tasks } = chapter;
  const added = [...work].filter(([key, { position }]) => position && !hashes.has(key)).sort(byPosition);
  const addedWhere = (matches: (anchor: string) => boolean): NotebookCell[] => added
    .filter(([, { position }]) => matches(position!.after))
    .flatMap(([, cellWork]) => withWork(emptyCodeCell(), "", cellWork).filter((cell) => sourceOf(cell) !== ""));
  const addedAfter = (key: string): NotebookCell[] => addedWhere((anchor) => anchor === key);

  const cells = notebook.cells.flatMap((cell, index) => {
    const key = cell.id ?? String(index);
    const hash = hashes.get(key);
    if (hash !== undefined) return [...withWork(cell, hash, work.get(key) ?? {}), ...addedAfter(key)];
    return splitAtTasks(cell, tasks.filter((task) => task.cell === key), addedAfter);
  });
  const leftovers = [
    ...[...work].filter(([key, { position }]) => !position && !hashes.has(key)).flatMap(removedCell),
    ...addedWhere((anchor) => !hashes.has(anchor) && !tasks.some(({ key }) => key === anchor)),
  ];
  if (leftovers.length > 0) cells.push(markdown("## Work from an earlier edition"), ...leftovers);
  if (solved.length > 0) cells.push(markdown(`> **Solved exercises.** ${solved.join(", ")}`));
  return { ...notebook, cells: notebook.cells.some(({ id }) => id) ? withIds(cells) : cells };
}

function withWork(cell: NotebookCell, hash: string, work: CellWork): NotebookCell[] {
  const base = { hash, code: sourceOf(cell) };
  const edit = activeEdit(work, base);
  return [
    ...guessNotes(work),
    edit ? { ...cell, source: toLines(edit.code) } : cell,
    ...unresolved(work, base).map((other) => quote("Another saved version of the cell above.", other)),
  ];
}

function removedCell([key, work]: [string, CellWork]): NotebookCell[] {
  const versions = [work.edit ?? [], work.alternatives ?? []].flat();
  return [...guessNotes(work), ...versions.map((edit) => quote(`My edit of the removed cell ${key}.`, edit))];
}

/** A task's section may end in the middle of a Markdown cell, which is then split around the reader's cells. */
function splitAtTasks(
  cell: NotebookCell,
  tasks: readonly TaskData[],
  addedAfter: (key: string) => NotebookCell[],
): NotebookCell[] {
  const answered = tasks.filter(({ key }) => addedAfter(key).length > 0);
  if (answered.length === 0) return [cell];
  const lines = toLines(sourceOf(cell));
  const part = (start: number, end?: number): NotebookCell[] => {
    const source = toLines(lines.slice(start, end).join("").trimEnd());
    return source.length === 0 ? [] : [{ ...cell, id: start === 0 ? cell.id : undefined, source }];
  };
  return [
    ...answered.flatMap(({ key, endLine }, i) => [...part(answered[i - 1]?.endLine ?? 0, endLine), ...addedAfter(key)]),
    ...part(answered.at(-1)!.endLine),
  ];
}

function withIds(cells: readonly NotebookCell[]): NotebookCell[] {
  const taken = new Set(cells.map(({ id }) => id));
  let count = 0;
  const nextId = (): string => taken.has(`my-${++count}`) ? nextId() : `my-${count}`;
  return cells.map((cell) => cell.id ? cell : { ...cell, id: nextId() });
}

function guessNotes({ guess, otherGuesses = [] }: CellWork): NotebookCell[] {
  return [guess, ...otherGuesses].filter(Boolean).map((text) => markdown(`> **My guess.** ${text}`));
}

function quote(title: string, { code }: Edit): NotebookCell {
  const longestRun = (code.match(/`+/g) ?? []).reduce((longest, run) => Math.max(longest, run.length), 2);
  const fence = "`".repeat(longestRun + 1);
  return markdown(`**${title}**\n\n${fence}csharp\n${code}\n${fence}`);
}

function markdown(text: string): NotebookCell {
  return { cell_type: "markdown", metadata: {}, source: toLines(text) };
}

function emptyCodeCell(): NotebookCell {
  return { cell_type: "code", execution_count: null, metadata: {}, outputs: [], source: [] };
}

function sourceOf({ source }: NotebookCell): string {
  return [source].flat().join("");
}

function toLines(text: string): string[] {
  return text.split(/(?<=\n)/).filter(Boolean);
}
