// Shortens a challenge's edit-and-check loop, in which the node's long cell and a stage's check are screens apart.
import type { ExerciseSummary, WorkData } from "../contract";
import { button, element } from "../dom";
import type { LiveCell } from "./cell";
import type { Editors } from "./editors";
import type { Notebook } from "./notebook";
import type { Runner } from "./runner";

export function linkStagesToNode(data: WorkData, notebook: Notebook, editors: Editors, runner: Runner): void {
  const cellOf = (key?: string): LiveCell | undefined => notebook.cells.find((cell) => cell.key === key);
  const node = cellOf(data.node);
  if (!node) return;
  const checks = element("span", { className: "stage-checks", role: "group", ariaLabel: "Check a stage" }, "Check");
  for (const stage of data.exercises) {
    const check = cellOf(stage.cell);
    if (!check) continue;
    checks.append(checkButton(stage, check, runner));
    check.runButton.after(button("Edit your node", () => void editors.reveal(node), { className: "to-node" }));
  }
  node.root.classList.add("node");
  node.runButton.after(checks);
  for (const change of ["focusin", "focusout"]) {
    node.root.addEventListener(change, ({ type, target }) => {
      const isEditing = type === "focusin" && (target as Element).closest(".cm-editor") !== null;
      document.documentElement.classList.toggle("editing-node", isEditing);
    });
  }
}

function checkButton({ id }: ExerciseSummary, check: LiveCell, runner: Runner): HTMLButtonElement {
  const { store } = window.book.work;
  const number = id.replace(/^C/, "");
  const created = button(number, () => {
    runner.run(check);
    check.root.scrollIntoView();
    check.tools.querySelector<HTMLElement>(".to-node")?.focus({ preventScroll: true });
  });
  const render = (): void => {
    const isSolved = store.solved.includes(id);
    created.classList.toggle("solved", isSolved);
    created.ariaLabel = `Check stage ${number}${isSolved ? ", solved" : ""}`;
  };
  store.onChange(render);
  render();
  return created;
}
