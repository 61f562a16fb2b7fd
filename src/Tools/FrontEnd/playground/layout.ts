// Where things are on the stage, in the SVG's own units.
import type { Frame, Ring } from "./contract";

export const WIDTH = 420;
export const RING = { x: WIDTH / 2, y: 208, radius: 92 };

export interface Point {
  x: number;
  y: number;
}

/** A rectangle around its center. */
export interface Box extends Point {
  width: number;
  height: number;
  isRound?: boolean;
}

export interface Layout {
  height: number;
  /** The nodes, the clients, the monitor and a ring's keys, by name. */
  boxes: Map<string, Box>;
}

export function layOut({ nodes, ring, setup }: Frame, isCompact: boolean): Layout {
  const isRaft = nodes[0]!.state.term !== undefined;
  const size = ring ? { width: 74, height: 58 } : isRaft ? { width: 84, height: 84, isRound: true }
    : { width: 108, height: 62 };
  const places = ring ? row(nodes.length) : nodes.length === 3 ? triangle(isCompact) : polygon(nodes.length);
  const boxes = new Map<string, Box>([
    ...nodes.map(({ name }, index): [string, Box] => [name, { ...places[index]!, ...size }]),
    ...(ring?.keys ?? []).map((key): [string, Box] => [key.key, keyBox(key)]),
    // Side by side, so that what Ann wrote and what Bob read can be compared at a glance.
    ["Ann", { x: WIDTH / 2 - 107, y: 32, width: 188, height: 46 }],
    ["Bob", { x: WIDTH / 2 + 107, y: 32, width: 188, height: 46 }],
  ]);
  if (setup.hasMonitor) boxes.set("monitor", { x: WIDTH / 2, y: 232, width: 70, height: 26 });
  return { boxes, height: Math.round(Math.max(...places.map(({ y }) => y)) + size.height / 2 + 18) };
}

const row = (count: number): Point[] =>
  Array.from({ length: count }, (_, index) => ({ x: 46 + index * 82, y: 392 }));

/** The first node is below Ann and the second below Bob. */
function triangle(isCompact: boolean): Point[] {
  const [top, bottom] = isCompact ? [142, 240] : [164, 330];
  return [{ x: 66, y: top }, { x: WIDTH - 66, y: top }, { x: WIDTH / 2, y: bottom }];
}

function polygon(count: number): Point[] {
  const [centerY, radiusY] = count === 4 ? [256, 132] : [272, 142];
  return Array.from({ length: count }, (_, index) => {
    const turn = 2 * Math.PI * index / count;
    return { x: WIDTH / 2 + (count === 4 ? 146 : 154) * Math.sin(turn), y: centerY - radiusY * Math.cos(turn) };
  });
}

/** A key's label is outside the ring, next to its position. */
function keyBox({ position }: Ring["keys"][number]): Box {
  const [width, height, turn] = [62, 36, 2 * Math.PI * position];
  const { x, y } = onRing(position, RING.radius + 16);
  return { x: x + Math.sin(turn) * width * 0.58, y: y - Math.cos(turn) * height * 0.58, width, height };
}

export const grow = (box: Box, by: number): Box => ({ ...box, width: box.width + 2 * by, height: box.height + 2 * by });

export const overlap = (one: Box, other: Box): boolean =>
  Math.abs(one.x - other.x) < (one.width + other.width) / 2
  && Math.abs(one.y - other.y) < (one.height + other.height) / 2;

/** The point where the line from a box's center to a target leaves the box. */
function edgeOf(box: Box, target: Point): Point {
  const [dx, dy] = [target.x - box.x, target.y - box.y];
  const share = box.isRound ? box.width / 2 / Math.hypot(dx, dy)
    : Math.min(box.width / 2 / Math.abs(dx), box.height / 2 / Math.abs(dy));
  return { x: box.x + dx * share, y: box.y + dy * share };
}

/** A point on the way from one box to another. A positive offset moves it to the right of the direction of travel. */
export function between(from: Box, to: Box, share: number, offset = 0): Point {
  const [start, end] = [edgeOf(from, to), edgeOf(to, from)];
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const side = offset / Math.hypot(dx, dy);
  return { x: start.x + dx * share - dy * side, y: start.y + dy * share + dx * side };
}

export function onRing(position: number, radius = RING.radius): Point {
  const turn = 2 * Math.PI * position;
  return { x: RING.x + radius * Math.sin(turn), y: RING.y - radius * Math.cos(turn) };
}

export const translate = ({ x, y }: Point): string => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
