// Adds the Hint and Show solution buttons to an exercise. Its HTML already contains the hints and solutions.
import { button, element } from "../dom";

function hintButton(hints: HTMLElement[]): HTMLButtonElement {
  const toggle = button("Hint", () => {
    const next = hints.find((hint) => hint.hidden);
    if (next) next.hidden = false;
    else for (const hint of hints) hint.hidden = true;
    const shown = hints.filter((hint) => !hint.hidden).length;
    if (shown === 0) toggle.textContent = "Hint";
    else toggle.textContent = shown < hints.length ? "Next hint" : "Hide hints";
  });
  return toggle;
}

function solutionButton(solution: HTMLElement): HTMLButtonElement {
  const toggle = button("Show solution", () => {
    solution.hidden = !solution.hidden;
    toggle.textContent = solution.hidden ? "Show solution" : "Hide solution";
    toggle.ariaExpanded = String(!solution.hidden);
  }, { ariaExpanded: "false" });
  return toggle;
}

export function addHelpButtons(help: Element, minutes: string | number | undefined): void {
  const hints = [...help.querySelectorAll<HTMLElement>(".hint")];
  const solution = help.querySelector<HTMLElement>(".solution");
  const buttons = element("div", { className: "help-buttons" }, hintButton(hints));
  if (solution) buttons.append(solutionButton(solution));
  if (minutes) buttons.append(element("span", { className: "estimate" }, `About ${minutes} min`));
  help.prepend(buttons, element("div", { ariaLive: "polite" }, ...hints));
}
