// The row of `ui.Order`. The reader clicks the step that runs next, and the others follow as they stand.
import { button, element } from "../../dom";
import type { OnMove, Row } from "./row";
import type { ControlInput } from "./state";

/** Between the steps of an option, as in ControlPanel.cs. */
const THEN = " → ";

const startsWith = (order: string[], steps: string[]): boolean => steps.every((step, index) => order[index] === step);

export function createOrderRow({ name, options }: ControlInput, onMove: OnMove): Row {
  const orders = options.map((option) => option.split(THEN));
  let order = orders[0]!;
  let picked: string[] = [];
  const buttons = new Map(order.map((step) => [step, button(step, () => click(step), { className: "step" })]));
  const list = element("span", { className: "options" });
  const hint = element("span", { className: "hint" });

  const canRunNext = (step: string): boolean => orders.some((other) => startsWith(other, [...picked, step]));

  function click(step: string): void {
    if (picked.includes(step)) picked = picked.slice(0, picked.indexOf(step));
    else if (canRunNext(step)) picked = [...picked, step];
    else return;
    order = [...picked, ...order.filter((other) => !picked.includes(other))];
    render();
    buttons.get(step)!.focus({ preventScroll: true });
    onMove(options.indexOf(order.join(THEN)), false);
  }

  function render(): void {
    order.forEach((step, index) => {
      const control = buttons.get(step)!;
      const isPicked = index < picked.length;
      control.textContent = isPicked ? `${index + 1}. ${step}` : step;
      control.ariaPressed = `${isPicked}`;
      control.ariaDisabled = `${!isPicked && !canRunNext(step)}`;
      // Moving a button would lose the focus.
      if (list.children[index] !== control) list.insertBefore(control, list.children[index] ?? null);
    });
    const isComplete = picked.length === order.length;
    hint.textContent = isComplete ? "Click a step to choose again from there."
      : `Click the step that runs ${picked.length === 0 ? "first" : "next"}. The others follow from left to right.`;
  }

  return {
    root: element("div", { className: "row order", role: "group", ariaLabel: name },
      element("span", { className: "name", ariaHidden: "true" }, name), list, hint),
    update({ value }) {
      order = orders[value]!;
      if (!startsWith(order, picked)) picked = [];
      render();
    },
  };
}
