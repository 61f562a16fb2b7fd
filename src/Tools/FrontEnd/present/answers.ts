// Chooses the result that a prediction's answer appears with. The room may have edited or attacked it since the vote.
import { element } from "../dom";
import { isControl } from "./figures";
import type { Block } from "./model";

/**
 * Returns the result as it is, or the book's own, or nothing if neither would bear the answer out.
 * @param saved The output that the book came with, which a run may have taken off the page.
 */
export function resultForAnswer(result: Block, saved: Element): Block[] {
  const isEdited = result.owner.querySelector(":scope > .original") !== null;
  const control = result.elements().find(isControl);
  if (control?.isAttack) return control.isWon ? [result] : [];
  if (!isEdited) return [result];
  // A control can only run the current code, and a chart is discarded with its output.
  if (isControl(saved) || saved.matches(".chart")) return [];
  if (!saved.isConnected) result.owner.append(element("div", {}, element("div", { className: "outputs" }, saved)));
  return [{ ...result, elements: () => [saved] }];
}
