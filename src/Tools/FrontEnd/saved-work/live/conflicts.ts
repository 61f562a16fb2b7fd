// Shows a cell's other saved versions next to its code, and lets the reader choose.
import { type Content, element, openAround } from "../../dom";
import type { LiveCell } from "../../live/cell";
import type { Notebook } from "../../live/notebook";
import { type Alternative, unresolved, withChoice, withoutVersion } from "../data/model";
import { actions, addTopPanel, editView, renderIfChanged, workButton } from "../ui";
import { discardWork } from "../undoing";
import { baseOf } from "./edits";
import type { Session } from "./session";

const TITLES: Record<Alternative["origin"], string> = {
  edition: "The book has changed this cell since you edited it.",
  tab: "You also edited this cell in another tab.",
  import: "The file that you imported has a different version of this cell.",
  link: "You kept this version from a shared link.",
  replaced: "This is the version that you replaced.",
};

export function showConflicts(notebook: Notebook, session: Session): void {
  const overview = addTopPanel("conflicts");
  const panels = new WeakMap<LiveCell, HTMLElement>();
  session.onRefresh(() => {
    const { cells } = session;
    const conflicted: LiveCell[] = [];
    for (const cell of notebook.cells) {
      const versions = unresolved(cells.get(cell.key) ?? {}, baseOf(cell));
      if (versions.length > 0) conflicted.push(cell);
      if (versions.length > 0 && !panels.has(cell)) panels.set(cell, addPanel(cell));
      const panel = panels.get(cell);
      if (!panel) continue;
      renderIfChanged(panel, [versions, cell.isEdited], () => versions.map((other) => view(session, cell, other)));
    }
    renderIfChanged(overview, conflicted.map(({ name }) => name), () => listCells(conflicted));
  });
}

function addPanel(cell: LiveCell): HTMLElement {
  openAround(cell.codeBlock);
  const panel = element("div", { className: "versions" });
  cell.tools.after(panel);
  return panel;
}

function listCells(cells: readonly LiveCell[]): Content[] {
  if (cells.length === 0) return [];
  const links = cells.flatMap((cell) => [", ", cell.link()]).slice(1);
  return ["You have saved code that isn't in use. Choose which version to keep in ", ...links, "."];
}

function view(session: Session, cell: LiveCell, version: Alternative): HTMLElement {
  const isBaseUnknown = version.origin === "edition" && !version.base;
  const title = isBaseUnknown ? "You edited this cell in an earlier edition of the book." : TITLES[version.origin];
  const current = cell.isEdited || !cell.data ? "Your current code" : "The book's current code";
  const use = (): void => {
    cell.runButton.focus();
    session.update(cell.key, (work) => withChoice(work, baseOf(cell), version.code));
  };
  const discard = (): void => {
    cell.runButton.focus();
    discardWork(session.store, `Discarded a version of ${cell.name.toLowerCase()}`,
      () => session.update(cell.key, (work) => withoutVersion(work, version.code)));
  };
  return element("div", { className: "work-panel", role: "group", ariaLabel: `Saved version of ${cell.name}` },
    element("p", {}, element("strong", {}, title), ` ${current} is above, and runs unless you choose this version.`),
    ...editView(version, cell.original),
    actions(workButton("Use this version", use), workButton("Discard it", discard)));
}
