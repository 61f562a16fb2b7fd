// Saves and restores the reader's edits, running times and progress.
import { required } from "../dom";
import type { Editors } from "./editors";
import type { Notebook } from "./notebook";

const { book } = window;
const SLOW_MS = 3000;

export const loadProgress = (): string | null => book.recall("progress");

export function saveProgress(text: string, before: string | null): void {
  const added = book.solvedIn(text).filter((id) => !book.solvedIn(before).includes(id));
  if (added.length === 0) return;
  const solved = [...new Set([...book.solvedIn(loadProgress()), ...added])].sort();
  book.keep("progress", JSON.stringify({ ...JSON.parse(text) as object, solved }));
}

export async function restoreWork(notebook: Notebook, editors: Editors): Promise<void> {
  type Source = { cells: { id?: string; metadata: { tags?: string[] } }[] };
  const source = JSON.parse(required(document, "#notebook").textContent) as Source;
  for (const cell of notebook.cells) {
    const tags = source.cells.find(({ id }) => id === cell.key)?.metadata.tags ?? [];
    const milliseconds = book.work.times[cell.key] ?? 1000 * Number(/^takes-(\d+)-s$/m.exec(tags.join("\n"))?.[1] ?? 0);
    if (milliseconds) cell.showStatus(`Takes about ${Math.round(milliseconds / 1000)} s`);
    notebook.setCode(cell, book.work.edits[cell.key] ?? cell.code);
    if (cell.isEdited) await editors.open(cell);
  }
  notebook.on("edit", (cell) => {
    const edits = { ...book.work.edits, [cell.key]: cell.code };
    if (!cell.isEdited) delete edits[cell.key];
    book.work.edits = edits;
  });
  notebook.on("result", (cell, { ok, milliseconds }) => {
    if (ok && milliseconds > SLOW_MS) book.work.times = { ...book.work.times, [cell.key]: milliseconds };
  });
}
