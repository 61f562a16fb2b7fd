// Answers an editor's questions about its cell, in the context of the cells above it.
import type { Language } from "../editor/language";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";
import { QueryScheduler } from "./query-scheduler";

export function createScheduler(notebook: Notebook): QueryScheduler {
  return new QueryScheduler(notebook.engine, () => notebook.cells.some(({ isQueued }) => isQueued));
}

export function languageOf(cell: LiveCell, notebook: Notebook, scheduler: QueryScheduler): Language {
  const cellsAbove = (): LiveCell[] => notebook.cells.slice(0, Math.max(0, notebook.cells.indexOf(cell)));
  const above = (): string[] => cellsAbove().map(({ code }) => code);
  return {
    complete: (code, position) => scheduler.ask("complete", { above: above(), code, position }),
    hover: (code, position) => scheduler.ask("hover", { above: above(), code, position }),
    signatures: (code, position) => scheduler.ask("signatures", { above: above(), code, position }),
    async diagnose(code) {
      const context = above();
      if (![...cellsAbove(), cell].some(({ isEdited }) => isEdited)) {
        // The book's own code needs no check, which leaves time to get ready for the first keystroke.
        void scheduler.ask("prepare", { above: context });
        return [];
      }
      const diagnostics = await scheduler.ask("diagnose", { above: context, code });
      return JSON.stringify(context) === JSON.stringify(above()) ? diagnostics : null;
    },
  };
}
