// Keeps the room's edits in the tab's memory, because the page's store forgets them at a reload.
import type { RecordType } from "../saved-work/data/records";
import { discardWork } from "../saved-work/undoing";
import type { Memory } from "./memory";

const anyRecord: RecordType<unknown> = { parse: (value) => value, serialize: (value) => value };

/**
 * Call it once the steps have been made from the book's code, so that a reload gives them the same numbers.
 * Resolves when the page has marked the results that the edits make stale.
 */
export async function restoreEdits(memory: Memory): Promise<void> {
  const { store, page } = window.book.work;
  const { records } = store;
  const keptPrefixes = ["work ", "discarded ", "typed-over ", store.findingsKeyOf(page)];
  for (const [key, record] of memory.records) records.set(key, anyRecord, record);
  store.onChange(() => {
    const keys = keptPrefixes.flatMap((prefix) => records.keys(prefix));
    memory.records = new Map(keys.map((key) => [key, records.get(key, anyRecord)]));
  });
  if (memory.records.size === 0) return;
  store.notify();
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

/** Each cell goes on offering to bring its edit back. */
export function discardEdits(): void {
  const { store, page } = window.book.work;
  discardWork(store, "Started over", () => store.resetPage(page));
}
