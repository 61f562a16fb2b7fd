// The Share button, which makes a link to an edited cell and the edited cells that it depends on.
import { button, type Content, element } from "../../dom";
import type { LiveCell } from "../../live/cell";
import type { Notebook } from "../../live/notebook";
import { encodeLink, LinkError } from "../data/link";
import { actions, count } from "../ui";
import type { AddedCells } from "./added-cells";
import { baseOf } from "./edits";

export function addShareButtons(notebook: Notebook, added: AddedCells): void {
  notebook.forEachCell((cell) => cell.editButton.before(button("Share", () => void share(notebook, added, cell),
    { className: "quiet share", ariaLabel: `Share ${cell.name}`, hidden: true })));
  notebook.on("edit", (cell) => {
    shareButton(cell).hidden = !cell.isEdited;
    // The link is for the code as it was.
    for (const panel of document.querySelectorAll(".share-link")) panel.remove();
  });
}

function shareButton(cell: LiveCell): HTMLElement {
  return cell.tools.querySelector(".share")!;
}

async function share(notebook: Notebook, added: AddedCells, cell: LiveCell): Promise<void> {
  showPanel(cell, element("p", { role: "status" }, "Making a link…"));
  try {
    const cells = [...await editedDependencies(notebook, cell), cell];
    const fragment = await encodeLink(cells.map((each) =>
      ({ key: each.key, code: each.code, base: baseOf(each).hash, position: added.positionOf(each) })));
    const value = new URL(fragment, location.href).href;
    const isCopied = await copy(value);
    const others = cells.length > 1 ? ` and ${count(cells.length - 1, "edited cell")} that it needs` : "";
    const input = element("input", { readOnly: true, value, ariaLabel: `Link to your code in ${cell.name}` });
    const message = `${isCopied ? "Link copied." : "Copy this link."} It contains this cell's code${others}.`;
    showPanel(cell, element("p", { role: "status" }, message), input);
    input.select();
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    showPanel(cell, element("p", { role: "alert" }, error.message));
  }
}

/** Only the engine knows what edited code depends on. Without it, every edited cell above is included. */
async function editedDependencies(notebook: Notebook, cell: LiveCell): Promise<LiveCell[]> {
  const edited = notebook.cells.slice(0, notebook.cells.indexOf(cell)).filter(({ isEdited }) => isEdited);
  if (edited.length === 0) return [];
  try {
    await notebook.analyze();
  } catch {
    return edited;
  }
  // A `using` directive affects the cells below without making them depend on its cell.
  const { needs } = notebook.nodeOf(cell);
  return edited.filter((other) => needs.has(notebook.nodeOf(other)) || notebook.nodeOf(other).symbols.usings.length);
}

async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

function showPanel(cell: LiveCell, ...content: Content[]): void {
  cell.root.querySelector(".share-link")?.remove();
  const panel = element("div", { className: "work-panel share-link" }, ...content, actions(button("Close", () => {
    panel.remove();
    shareButton(cell).focus();
  })));
  cell.tools.after(panel);
}
