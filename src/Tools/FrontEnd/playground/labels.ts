// Finds room for the messages' labels. It doesn't touch the DOM.
import { type Box, grow, overlap } from "./layout";

/** The sides of its message on which a label can be, best first. */
const SIDES = [[0, -1], [1, 0], [-1, 0], [0, 1], [1, -1], [-1, -1], [1, 1], [-1, 1]] as const;
const GAP = 1;

export interface Label {
  /** The message's dot or cross. */
  mark: Box;
  width: number;
  height: number;
  /** Where it was in the last frame. It stays on that side while it can, so that it doesn't flicker. */
  side?: number;
}

export type Placement = Box & { side: number };

/**
 * Puts each label next to its mark, inside the area and clear of the obstacles, the marks and the other labels.
 * Earlier labels choose first, and one that finds no room gets undefined.
 */
export function placeLabels(labels: readonly Label[], obstacles: readonly Box[], area: Box): (Placement | undefined)[] {
  const taken = [...obstacles, ...labels.map(({ mark }) => mark)];
  return labels.map((label) => {
    const found = [label.side ?? 0, ...SIDES.keys()].map((side) => onSide(label, side))
      .find((box) => isInside(box, area) && !taken.some((other) => overlap(box, other)));
    if (found) taken.push(grow(found, GAP));
    return found;
  });
}

function onSide({ mark, width, height }: Label, side: number): Placement {
  const [dx, dy] = SIDES[side]!;
  // At a corner, the label's round end stays above or below the mark.
  const distanceX = dy === 0 ? (width + mark.width) / 2 + GAP : (width - mark.width) / 2;
  return { x: mark.x + dx * distanceX, y: mark.y + dy * ((height + mark.height) / 2 + GAP), width, height, side };
}

const isInside = (box: Box, area: Box): boolean =>
  Math.abs(box.x - area.x) <= (area.width - box.width) / 2
  && Math.abs(box.y - area.y) <= (area.height - box.height) / 2;
