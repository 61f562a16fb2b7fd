// What a cell's status tells a screen reader about the outputs. They can't speak for themselves, because an error
// isn't a live region, and a verdict that comes out the same again is left in place.
import { type Content, element } from "../dom";

/** A verdict's first line names the exercise, and its second says why. */
const VERDICT_LINES = 2;
const MAX_LENGTH = 300;

/** Returns the start of a run's error or last verdict as invisible text, or nothing if it has neither. */
export function announcementOf(outputsHtml: readonly string[], awaitsGuess: boolean): Content[] {
  const outputs = element("template", { innerHTML: outputsHtml.join("") }).content;
  const error = [...outputs.children].findLast((output) => output.matches(".error"));
  const verdict = awaitsGuess ? undefined : [...outputs.querySelectorAll(".out-html > [role=status]")].at(-1);
  const source = error ?? verdict;
  if (!source) return [];
  const text = linesOf(source).slice(0, error ? 1 : VERDICT_LINES).join(" ");
  return [element("span", { className: "offscreen" }, `. ${text.slice(0, MAX_LENGTH)}`)];
}

function linesOf(output: Element): string[] {
  for (const block of output.querySelectorAll("br, div, p, tr")) block.before("\n");
  return output.textContent.split("\n").filter((line) => line.trim());
}
