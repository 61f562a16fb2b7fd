// The parts of the stage that don't move, in the visual language of the chapters' diagrams (docs/diagrams.md).
import type { ClientRequest, ClusterNode, Ring } from "./contract";
import { between, type Box, grow, onRing, type Point, RING, translate } from "./layout";
import { classes, hue, svg } from "./view";

type LinkState = "normal" | "slow" | "cut" | "client";
type Size = Pick<Box, "width" | "height">;

export const PILL_HEIGHT = 18;

/** Generous for the stage's font, so that nothing has to be measured. */
export const pillWidth = (text: string): number => text.length * 7.2 + 12;

export function rectangle({ width, height }: Size, rx: number, className = ""): SVGElement {
  return svg("rect", { class: className, x: -width / 2, y: -height / 2, width, height, rx });
}

export function pill(text: string, className: string, place: Point = { x: 0, y: 0 }): SVGElement {
  return svg("g", { class: `pill ${className}`, transform: translate(place) },
    rectangle({ width: pillWidth(text), height: PILL_HEIGHT }, PILL_HEIGHT / 2), svg("text", { y: 4 }, text));
}

/** A value in its color, with stripes if it's out of date. */
function chip(text: string, size: Size, place: Point, color: string, isStale: boolean): SVGElement {
  return svg("g", { class: classes("chip", color, isStale && "stale", !text && "blank"), transform: translate(place) },
    rectangle(size, 5),
    ...isStale ? [svg("g", { fill: `url(#pg-${color})` }, rectangle(size, 5, "stripes"))] : [],
    svg("text", { class: "value", y: 5 }, text));
}

export function stripePatterns(): SVGElement {
  const tile = { width: 9, height: 9, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" };
  return svg("defs", {}, ...[0, 1, 2, 3, 4, 5].map(hue).map((color) => svg("pattern",
    { id: `pg-${color}`, class: color, ...tile },
    svg("rect", { width: 4, height: 9 }))));
}

/** An outline that drains as a timeout runs out. The stage sets its length. */
export function timerShape(box: Box): SVGElement {
  const outline = grow(box, 4);
  const shape = rectangle(outline, outline.height / 2, "pg-timer");
  shape.setAttribute("pathLength", "1");
  return shape;
}

/** On a ring, the index gives the node the color of its arcs. */
export function nodeShape(node: ClusterNode, box: Box, ringIndex?: number): SVGElement {
  const { name, isDown, isPartitioned, isStale, version, state: { role, term, value, detail, isLeader } } = node;
  const color = hue(ringIndex === undefined ? term : ringIndex + 1);
  const radius = box.isRound ? box.width : 8;
  const edge = box.height / 2 + (box.isRound ? 2 : 0);
  const content = ringIndex !== undefined
    ? [line("name", -5, name), line("value", 10, value), line("detail", 23, detail)]
    : term !== undefined
      ? [line("name", -14, name), chip(value, { width: 64, height: 19 }, { x: 0, y: 2 }, hue(0), isStale),
        line("detail", 26, `term ${term}`)]
      : [line("name", -6, name), chip(value, { width: 92, height: 22 }, { x: 0, y: 11 }, hue(version), isStale)];
  const states = classes(isDown && "down", isLeader && "leads", isPartitioned && "cut", box.isRound && "round");
  return svg("g", { class: `pg-node ${color} ${role} ${states}` },
    rectangle(box, radius, "body"),
    ...content,
    pill(isDown ? "crashed" : role, "role", { x: 0, y: -edge }),
    ...isPartitioned ? [pill("cut off", "fault", { x: 0, y: edge + 3 })] : []);
}

const line = (className: string, y: number, text: string): SVGElement => svg("text", { class: className, y }, text);

export function monitorShape(box: Box): SVGElement {
  return svg("g", { class: "pg-monitor" }, rectangle(box, 13, "body"), svg("text", { y: 4.5 }, "monitor"));
}

export function clientShape(name: string, box: Box, byVersion: boolean, request?: ClientRequest): SVGElement {
  const isWriter = name === "Ann";
  const activity = !request ? isWriter ? "writes" : "reads" : {
    waiting: "is waiting…",
    ok: isWriter ? "✓ wrote" : "✓ read",
    stale: "✕ stale",
    failed: `✕ ${request.outcome}`,
  }[request.status];
  const left = 16 - box.width / 2;
  const color = hue(byVersion ? request?.version : undefined);
  return svg("g", { class: classes("pg-client", request?.status) },
    rectangle(box, box.height / 2, "body"),
    svg("text", { class: "name", x: left, y: -3 }, name),
    svg("text", { class: "detail", x: left, y: 13 }, activity),
    chip(request?.value ?? "", { width: 76, height: 26 }, { x: 42, y: 0 }, color, request?.status === "stale"));
}

export function linkShape(from: Box, to: Box, state: LinkState, action?: string): SVGElement {
  const [start, end] = [between(from, to, 0), between(from, to, 1)];
  const ends = { x1: start.x, y1: start.y, x2: end.x, y2: end.y };
  const shape = svg("g", { class: `pg-link ${state}` }, svg("line", ends));
  if (action) {
    shape.dataset.action = action;
    shape.append(svg("line", { ...ends, class: "target" }),
      svg("title", {}, state === "slow" ? "Restore this link's speed" : "Slow this link down"));
  }
  if (state === "slow") shape.append(pill("slow", "fault", between(from, to, 0.5)));
  return shape;
}

/** Each arc has the color of the node at its clockwise end, which owns the keys on it. */
export function ringShape({ points, keys }: Ring, names: readonly string[]): SVGElement {
  const colorOf = (node: string): string => hue(names.indexOf(node) + 1);
  const arcs = points.map(({ node, position }, index) => {
    const previous = points.at(index - 1)!.position;
    const [from, to] = [onRing(previous), onRing(position)];
    const isLong = Number((position - previous + 1) % 1 > 0.5);
    const d = `M${from.x} ${from.y}A${RING.radius} ${RING.radius} 0 ${isLong} 1 ${to.x} ${to.y}`;
    return svg("path", { class: `arc ${colorOf(node)}`, d });
  });
  const ticks = points.map(({ node, position }) => {
    const [inner, outer] = [onRing(position, RING.radius - 14), onRing(position, RING.radius + 5)];
    return svg("line", { class: `tick ${colorOf(node)}`, x1: inner.x, y1: inner.y, x2: outer.x, y2: outer.y });
  });
  const marks = keys.map(({ position, owner }) =>
    svg("circle", { class: colorOf(owner), r: 6, transform: translate(onRing(position)) }));
  return svg("g", { class: "pg-ring" }, ...arcs, ...ticks, ...marks);
}

/** A key, with the value that its owner holds. */
export function keyShape({ key, value, isStale }: Ring["keys"][number], box: Box, ownerIndex: number): SVGElement {
  const color = hue(ownerIndex + 1);
  return svg("g", { class: classes("pg-key", color, value === undefined && "missing") },
    rectangle(box, 6, "body"),
    ...isStale ? [svg("g", { fill: `url(#pg-${color})` }, rectangle(box, 6, "stripes"))] : [],
    line("name", -3, key), line("held", 12, value ?? "missing"));
}
