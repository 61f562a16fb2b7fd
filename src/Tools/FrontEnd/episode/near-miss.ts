// Finds the author's explanation of a move that hasn't won.
import { type ControlState, type Positions, positionsOf } from "../shared/controls/state";
import type { Html, NearMiss } from "./contract";

export function explainMiss(misses: readonly NearMiss[], result: ControlState): Html | undefined {
  const move = partsOf(result);
  const matches = ({ when }: NearMiss): boolean =>
    Object.entries(when).every(([name, values]) => values.includes(move[name] ?? ""));
  return misses.find(matches)?.say;
}

/** The parts of an attack are the number of its faults, and the latest one's. See Pick.cs. */
function partsOf({ attack, inputs }: ControlState): Positions {
  if (!attack) return positionsOf(inputs);
  const [fault = "", message = "", node = "", length = ""] = JSON.parse(attack.picks.at(-1) ?? "[]") as string[];
  return { fault, message, node, length, faults: `${attack.picks.length}` };
}
