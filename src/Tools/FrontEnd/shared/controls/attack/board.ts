// What an attack offers after each run. Game.cs and Board.cs write it.

export interface Offer {
  text: string;
  /** What to add to the picks. */
  pick: string;
}

/** Where a spot is, in its diagram's coordinates. */
export interface Place {
  line: [x1: number, y1: number, x2: number, y2: number];
  /** Null for a faint arrow or a box, and where text leaves no room. */
  handle: Handle | null;
  /** On a map, an arrow's label or a node. */
  box?: [x: number, y: number, width: number, height: number];
}

/** Something in the picture that can be clicked, with its place on the timeline. */
export interface Spot extends Place {
  kind: "arrow" | "faint" | "bar";
  text: string;
  /** What a long menu lists it under: its link or its node. */
  group?: string;
  offers: Offer[];
  onMap?: Place | null;
  onNarrowMap?: Place | null;
}

/** Lists the spots that a map shows, with their places there. */
export function placeOnMap(spots: Spot[], map: "onMap" | "onNarrowMap"): Spot[] {
  return spots.flatMap((spot) => spot[map] ? [{ ...spot, ...spot[map] }] : []);
}

/** A menu's entry that leads to one spot, or to a choice among several. */
export interface Choice {
  text: string;
  spots: Spot[];
}

const MAX_CHOICES = 8;

/** Gives each spot an entry, or each link and node if that would be too many to read. */
export function choicesOf(spots: Spot[]): Choice[] {
  const groups = [...new Set(spots.map(({ group }) => group))];
  return spots.length > MAX_CHOICES && groups.length > 1
    ? groups.map((group) => ({ text: group!, spots: spots.filter((spot) => spot.group === group) }))
    : spots.map((spot) => ({ text: spot.text, spots: [spot] }));
}

/** The circle or square that invites a click. */
export interface Handle extends Point {
  /** The largest radius at which it covers neither text nor another handle. */
  room: number;
}

export interface Chip extends Offer {
  /** Its message isn't sent in this run. */
  isIdle: boolean;
}

/**
 * - `calm`: nothing has been picked.
 * - `faulty`: the design fails without any fault.
 * - `broken`: the picks break a rule.
 * - `holds`: every pick struck, no rule broke, and every user got an answer.
 * - `unclear`: no rule broke, but that proves nothing, for the reason in the finding.
 * - `unbroken`: a search found no way to break it.
 */
export type Status = "calm" | "faulty" | "broken" | "holds" | "unclear" | "unbroken";

export interface Board {
  goal: string;
  status: Status;
  finding: string;
  isFromSearch: boolean;
  lesson: string;
  chips: Chip[];
  spots: Spot[];
  /** C# that replays this run. */
  code: string;
}

/** A bar wins over the arrows that end on it, and a labeled arrow over a faint one. */
const HANDICAP = { bar: -4, arrow: 0, faint: 3 };

export interface Point {
  x: number;
  y: number;
}

function distance({ x, y }: Point, { kind, line: [x1, y1, x2, y2] }: Spot): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const along = ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1);
  const share = Math.max(0, Math.min(1, along));
  return Math.hypot(x - x1 - share * dx, y - y1 - share * dy) + HANDICAP[kind];
}

/** A handle's radius, what its outline adds, and how far from an arrow a click may be, in pixels of the screen. */
const RADIUS = 6;
const OUTLINE = 1;
const REACH = 16;
/** How much farther than the nearest spot another may be, for the reader to be asked which they meant. */
const TIE = 2;

/** @param scale How many of the diagram's pixels make one of the screen. */
export function radiusOf({ room }: Handle, scale: number): number {
  return Math.max(OUTLINE * scale, Math.min(room - OUTLINE * scale, RADIUS * scale));
}

function isInBox(point: Point, { box }: Spot): boolean {
  if (!box) return false;
  const [x, y, width, height] = box;
  return point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height;
}

/** Finds what a click means: the handle or box under it, or else the nearest spot, or several if they overlap there. */
export function spotsNear(point: Point, spots: Spot[], scale: number): Spot[] {
  const isHit = (handle: Handle): boolean =>
    Math.hypot(point.x - handle.x, point.y - handle.y) <= radiusOf(handle, scale) + OUTLINE * scale;
  const hit = spots.find(({ handle }) => handle && isHit(handle));
  if (hit) return [hit];
  const boxed = spots.filter((spot) => isInBox(point, spot));
  if (boxed.length > 0) return boxed;
  const least = Math.min(...spots.map((spot) => distance(point, spot)));
  return least < REACH * scale ? spots.filter((spot) => distance(point, spot) <= least + TIE * scale) : [];
}
