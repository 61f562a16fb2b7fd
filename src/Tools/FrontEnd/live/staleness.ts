// Marks outputs that an edit has made stale, and lets the reader compare a new result with the book's.
import { element } from "../dom";
import type { ControlPanel } from "../shared/controls/panel";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";
import { panelsOf } from "./panels";

/** How long typing must pause before the edit is analyzed. */
const PAUSE_MS = 400;
const OUT_OF_DATE = ["Out of date.", "This cell or one that it depends on has changed. Run it to update the result."] as const;
const EDIT_IS_KEPT = ["Your edit is saved.", "The picture shows the book's code until you make a move or run the cell."] as const;

export function markStaleOutputs(notebook: Notebook): void {
  const mark = throttled(() => notebook.cells.forEach((cell) => updateNotice(notebook, cell)));
  notebook.on("change", mark);

  let timer: number | undefined;
  notebook.on("edit", () => {
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      // The next run analyzes again and reports any failure.
      if (notebook.engine.isStarted) notebook.analyze().catch(() => {});
    }, PAUSE_MS);
  });
  notebook.on("result", (cell) => updateComparison(notebook, cell));
}

function throttled(action: () => void): () => void {
  let isScheduled = false;
  return () => {
    if (isScheduled) return;
    isScheduled = true;
    requestAnimationFrame(() => {
      isScheduled = false;
      action();
    });
  };
}

function updateNotice(notebook: Notebook, cell: LiveCell): void {
  const outputs = cell.root.querySelector(":scope > .outputs");
  const isStale = Boolean(outputs?.firstElementChild) && notebook.isStale(cell);
  if (isStale === cell.root.classList.contains("stale")) return;
  cell.root.classList.toggle("stale", isStale);
  cell.root.querySelector(":scope > .stale-notice")?.remove();
  if (!isStale) return;
  // After a reload, a round that the reader has fixed is waiting to be played, and nothing is wrong with it.
  const wasFixed = panelsOf(cell).some((panel) => (panel as ControlPanel).hasEarned("fixed"));
  const isFixedRound = notebook.showsOriginal(cell) && wasFixed;
  const [heading, advice] = isFixedRound ? EDIT_IS_KEPT : OUT_OF_DATE;
  outputs?.before(element("p", { className: "stale-notice" }, element("strong", {}, heading), ` ${advice}`));
}

function updateComparison(notebook: Notebook, cell: LiveCell): void {
  const existing = cell.root.querySelector(":scope > .original");
  if (!cell.originalOutputs || cell.isExercise || notebook.showsOriginal(cell)) return existing?.remove();
  if (existing) return;

  const content = element("div", { className: "original-outputs" });
  const summary = element("summary", {}, "Compare with the book's result");
  const details = element("details", { className: "original" }, summary, content);
  details.addEventListener("toggle", () => {
    content.innerHTML = withOwnIds(cell.originalOutputs);
    void window.book.adopt(content);
  }, { once: true });
  cell.outputs.after(details);
}

/** An output that came out the same is still on the page, so the copy needs IDs of its own. */
function withOwnIds(html: string): string {
  const template = element("template", { innerHTML: html });
  for (const attribute of ["id", "aria-describedby", "aria-labelledby"]) {
    for (const owner of template.content.querySelectorAll(`[${attribute}]`)) {
      owner.setAttribute(attribute, owner.getAttribute(attribute)!.replace(/\S+/g, "original-$&"));
    }
  }
  return template.innerHTML;
}
