// Tells a reader who hasn't attacked yet which moves the round offers.
import type { Board } from "./board";

const MOVES = { Loss: "lose", Delay: "delay", Duplicate: "repeat" };

const either = new Intl.ListFormat("en", { type: "disjunction" });

/** A pick is a JSON array that begins with its kind. */
const kindOf = (pick: string): unknown => (JSON.parse(pick) as unknown[])[0];

export function invitation({ spots }: Pick<Board, "spots">): string {
  const onArrows = spots.filter(({ kind }) => kind !== "bar");
  const kinds = new Set(onArrows.flatMap(({ offers }) => offers.map(({ pick }) => kindOf(pick))));
  const verbs = Object.entries(MOVES).filter(([kind]) => kinds.has(kind)).map(([, verb]) => verb);
  const hasBars = onArrows.length < spots.length;
  const moves = [
    verbs.length > 0 && `${either.format(verbs)} its message`,
    kinds.has("Partition") && "cut its link",
    kinds.has("Crash") && !hasBars && "crash a service there",
  ].filter((move) => move !== false);
  if (moves.length === 0) return "Click a service, or a square on its line, to crash it.";
  const crash = hasBars ? " Or click a service to crash it." : "";
  return `Click a circle, then choose to ${moves.join(", or to ")}.${crash}`;
}
