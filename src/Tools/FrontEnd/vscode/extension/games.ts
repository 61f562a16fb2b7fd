// Finds a notebook's games, and the texts that introduce them.

/** A text that is further up belongs to the section, rather than to its game. */
const MAX_CELLS_FROM_HEADING = 3;

export type CellRole = "heading" | "text" | "game" | "code";

/** Finds the index of the first game after a cell. */
export function gameAfter(cells: readonly CellRole[], index: number): number | undefined {
  const next = cells.indexOf("game", index + 1);
  return next < 0 ? undefined : next;
}

/** Finds where a round starts: at a heading just above its game, or else at the nearest text since the last game. */
export function startOfRound(cells: readonly CellRole[], game: number): number {
  const above = cells.slice(0, game);
  const previous = above.lastIndexOf("game");
  const heading = above.lastIndexOf("heading");
  if (heading > previous && game - heading <= MAX_CELLS_FROM_HEADING) return heading;
  const text = Math.max(heading, above.lastIndexOf("text"));
  return text > previous ? text : game;
}
