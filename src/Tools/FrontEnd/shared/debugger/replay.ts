// The data of a challenge's failing run, and what the debugger derives from it. See ReplayJson in C#.

/** Reports are saved in notebooks, so this format has its own version. */
export const REPLAY_VERSION = 1;

export interface ReplayData {
  version: number;
  verdict: string;
  /** The index of the step at which the tester first saw the violation. */
  violation: number;
  /** The length of the whole run, of which `steps` may be only a part. */
  totalSteps: number;
  nodes: string[];
  steps: ReplayStep[];
  states: NodeState[];
  /** The names and values of a node's own fields. Reports from earlier releases have none. */
  ownFields?: [string, string][][];
  /** The storyboard's colors, as CSS. */
  hues: { line: string; fill: string }[];
}

export interface ReplayStep {
  time: string;
  text: string;
  /** Where the event happened, which may be a client or nowhere. */
  node: string;
  /** Whether the report lists it among the events that led to the violation. */
  isKey: boolean;
  /** How many steps just before this one are left out. */
  skipped: number;
  /** The names and values of the message's fields. */
  fields: [string, string][];
  faults: string[];
  /** For each node, "down", "paused" or nothing. */
  outages: string[];
  /** The index of the first log entry that this step's states include. */
  firstEntry: number;
  /** For each node, its state after this step, as an index into the run's states. */
  states: number[];
  /** The earlier state of this step's node, if the step changed it. */
  before: number | null;
  /** For each node, its own fields after this step, as an index into the run's. */
  ownFields?: number[];
  /** The names and earlier values of the fields that this step changed. */
  changedFields?: [string, string][];
}

export interface NodeState {
  role: string | null;
  term: number | null;
  termHue: number;
  value: string | null;
  valueHue: number;
  lastEntry: number;
  lastApplied: number;
  log: LogEntry[];
}

export interface LogEntry {
  index: number;
  term: number;
  command: string;
  hue: number;
}

/** Returns undefined for data that this version can't show. */
export function parseReplay(json: string): ReplayData | undefined {
  try {
    const data = JSON.parse(json) as ReplayData;
    return data.version === REPLAY_VERSION && data.steps[data.violation] ? data : undefined;
  } catch {
    return undefined;
  }
}

/** Says where a step is in the whole run, and how many steps just before it are left out. */
export function describePosition({ steps, totalSteps }: ReplayData, index: number): string {
  const count = (number: number): string => number.toLocaleString("en-US");
  const position = steps.slice(0, index + 1).reduce((sum, step) => sum + step.skipped + 1, 0);
  const { skipped } = steps[index]!;
  const gap = skipped ? `, after ${count(skipped)} ${skipped === 1 ? "event that isn't" : "that aren't"} shown` : "";
  return `Event ${count(position)} of ${count(totalSteps)}${gap}`;
}

/** Removes the run from a report, which then still has its verdict and key events but is small enough to save. */
export function withoutReplay(html: string): string {
  return html.replace(/<failure-replay .*<\/failure-replay>/s, "<p>Check again to step through this run.</p>");
}
