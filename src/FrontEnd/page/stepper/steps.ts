// Turns a space-time diagram's event data into steps, and finds each step's causal past.
import { SPACE_TIME_VERSION, type SpaceTimeData, type SpaceTimeGroup } from "../../contract";

/** The parts of a plotly.js figure that the stepper reads. */
export interface Figure {
  data: { x?: (number | null)[]; y?: (number | null)[] }[];
  layout: { meta?: { spaceTime?: SpaceTimeData } };
}

/** A position in the diagram: x is the time, and y is the node's index. */
export interface Point {
  x: number;
  y: number;
}

export interface Delivery {
  sent: Point;
  received: Point;
}

/** Everything that one node does at one instant. */
export interface Step extends Point {
  time: string;
  node: string;
  actions: string[];
}

export interface Timeline {
  steps: Step[];
  deliveries: Delivery[];
}

interface TraceEvent extends Point {
  /** Within a step, a node receives messages, then acts, then sends. */
  order: 0 | 1 | 2;
  action: string;
  /** Where the message that this event receives was sent. */
  sent?: Point;
}

const POINTS_PER_MESSAGE = 4;
const END_POINT = 2;
const verbs = { note: "logs", timer: "handles a timer", timeout: "times out" };

/** Returns undefined for other charts, and for diagrams saved without the data or in another format. */
export function spaceTimeDataOf(figure: Figure): SpaceTimeData | undefined {
  const data = figure.layout.meta?.spaceTime;
  return data?.version === SPACE_TIME_VERSION ? data : undefined;
}

export function timelineOf(figure: Figure, data: SpaceTimeData): Timeline {
  const events = data.groups.flatMap((group) => eventsOf(figure, group, data.nodes));
  const steps = new Map<string, Step>();
  for (const { x, y, action } of events.toSorted((a, b) => a.x - b.x || a.order - b.order)) {
    const time = `${x.toLocaleString("en-US", { maximumFractionDigits: 3 })} ${data.unit}`;
    const step = steps.get(`${x} ${y}`) ?? { x, y, time, node: data.nodes[y]!, actions: [] };
    step.actions.push(action);
    steps.set(`${x} ${y}`, step);
  }
  const deliveries = events.flatMap(({ x, y, sent }) => (sent ? [{ sent, received: { x, y } }] : []));
  return { steps: [...steps.values()], deliveries };
}

/** Returns the messages that happened before a point, in Lamport's sense. */
export function causalPast(deliveries: Delivery[], point: Point): Delivery[] {
  const past = new Set<Delivery>();
  const pending = [point];
  for (const { x, y } of pending) {
    for (const delivery of deliveries) {
      if (delivery.received.y !== y || delivery.received.x > x || past.has(delivery)) continue;
      past.add(delivery);
      pending.push(delivery.sent);
    }
  }
  return [...past];
}

function eventsOf(figure: Figure, group: SpaceTimeGroup, nodes: string[]): TraceEvent[] {
  const { kind, labels } = group;
  const point = (index: number): Point => {
    const trace = figure.data[group.trace]!;
    // An arrow's end is computed, so it can miss the exact time. No simulated time is finer than 1e-7 s.
    return { x: Math.round(trace.x![index]! * 1e7) / 1e7, y: Math.round(trace.y![index]!) };
  };
  return labels.flatMap((label, index): TraceEvent[] => {
    if (kind !== "message") {
      const at = point(index);
      return [{ ...at, order: 1, action: `${nodes[at.y]} ${verbs[kind]}: ${label}` }];
    }

    const sent = point(index * POINTS_PER_MESSAGE);
    const from = nodes[sent.y];
    const lost = group.undelivered?.find((message) => message.index === index);
    if (lost) return [{ ...sent, order: 2, action: `${from} → ${nodes[lost.to]}: ${label} (${lost.reason})` }];
    const received = point(index * POINTS_PER_MESSAGE + END_POINT);
    const to = nodes[received.y];
    return [
      { ...sent, order: 2, action: `${from} → ${to}: ${label}` },
      { ...received, order: 0, action: `${to} receives ${label} from ${from}`, sent },
    ];
  });
}
