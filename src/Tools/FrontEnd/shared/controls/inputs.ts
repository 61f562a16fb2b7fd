// A row for each control. Rows are updated in place, because the reader may be dragging one.
import { element } from "../../dom";
import { createOrderRow } from "./order";
import type { OnMove, Row } from "./row";
import type { ControlInput } from "./state";

/** A choice with more options than this is a slider. */
const MAX_BUTTONS = 8;

export function createRow(input: ControlInput, onMove: OnMove): Row {
  if (input.kind === "toggle") return toggle(input, onMove);
  if (input.kind === "order") return createOrderRow(input, onMove);
  return hasButtons(input) ? choice(input, onMove) : slider(input, onMove);
}

/** Inputs with the same key can share a row. */
export const keyOf = (input: ControlInput): string =>
  JSON.stringify([input.name, input.kind, hasButtons(input) && input.options]);

const hasButtons = ({ kind, options }: ControlInput): boolean =>
  kind === "order" || (kind === "choice" && options.length <= MAX_BUTTONS);

function slider({ name }: ControlInput, onMove: OnMove): Row {
  const range = element("input", { type: "range", min: "0", ariaLabel: name });
  const readout = element("span", { className: "readout", ariaHidden: "true" });
  range.addEventListener("input", () => onMove(range.valueAsNumber, true));
  // A drag that ends where it began has no change event.
  for (const end of ["change", "pointerup", "pointercancel", "blur"]) {
    range.addEventListener(end, () => onMove(range.valueAsNumber, false));
  }
  return {
    root: element("label", { className: "row slider" }, element("span", { className: "name" }, name), readout, range),
    update({ options, value }) {
      range.max = `${options.length - 1}`;
      range.valueAsNumber = value;
      // Room for the longest label, so that the slider keeps its length while it's dragged.
      readout.style.setProperty("--longest", `${Math.max(...options.map(({ length }) => length)) + 1}ch`);
      range.ariaDisabled = options.length === 1 ? "true" : null;
      range.ariaValueText = readout.textContent = options[value]!;
    },
  };
}

function choice({ name, options }: ControlInput, onMove: OnMove): Row {
  const radios = options.map((_, index) => element("input", { type: "radio", name, onchange: () => onMove(index, false) }));
  const labels = radios.map((radio, index) => element("label", {}, radio, options[index]!));
  return {
    root: element("div", { className: "row", role: "radiogroup", ariaLabel: name },
      element("span", { className: "name", ariaHidden: "true" }, name), element("span", { className: "options" }, ...labels)),
    update: ({ value }) => { radios[value]!.checked = true; },
  };
}

function toggle({ name }: ControlInput, onMove: OnMove): Row {
  const box = element("input", { type: "checkbox", onchange: () => onMove(Number(box.checked), false) });
  return {
    root: element("label", { className: "row toggle" }, box, element("span", { className: "name" }, name)),
    update: ({ value }) => { box.checked = value === 1; },
  };
}
