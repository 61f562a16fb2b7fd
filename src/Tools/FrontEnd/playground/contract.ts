// What the playground's page and its simulator tell each other. The C# side is Page/Contract.cs in
// Fundamentals.Playground. All times are virtual.

/** Raise this, and Reply.Version in C#, for a change that an older page would misread. */
export const PLAYGROUND_VERSION = 2;

export type Command =
  /** Opens a URL fragment, without its "#". */
  | { name: "open"; argument: string }
  /** Starts free play with "PRESET.SEED" or "PRESET.SEED.N.R.W". */
  | { name: "configure"; argument: string }
  /** Performs an action, such as "crash.paris". World.cs lists them. */
  | { name: "act"; argument: string }
  /** Both go to a time, but "advance" stops early at a violation or a goal. */
  | { name: "advance" | "seek"; argument: number }
  /** Asks for the fields of the message with this ID. */
  | { name: "inspect"; argument: number }
  | { name: "step" | "undo" | "restart" | "export"; argument?: undefined };

export type WorkerMessage = { json: string } | { failure: string };

export interface Reply {
  version: number;
  frame?: Frame;
  /** Why the command was refused. */
  error?: string;
  /** The replies to "export": a URL fragment and a C# cell. */
  link?: string;
  code?: string;
  /** The reply to "inspect". */
  fields?: { name: string; value: string }[];
}

/** The generator embeds this in the page. */
export interface Catalog {
  presets: Preset[];
  missions: Mission[];
  /** The chapters that this book has. */
  pages: string[];
  /** The first mission's first frame. */
  first: Frame;
}

export interface Preset {
  id: string;
  family: string;
  title: string;
  resembles: string;
  differs: string;
}

export interface Mission {
  id: string;
  title: string;
  brief: string;
  hint: string;
  lesson: string;
  chapter: string;
  goals: string[];
  steps: string[];
}

export interface Frame {
  setup: { preset: string; seed: number; quorum?: { n: number; r: number; w: number }; hasMonitor: boolean };
  /** A `pauseReason` asks the page to pause, and completes the sentence "Paused because". */
  clock: { startMs: number; nowMs: number; endMs: number; limitMs: number; actions: number; pauseReason?: string };
  nodes: ClusterNode[];
  slowLinks: [string, string][];
  messages: Packet[];
  /** Each person's latest request. */
  latest: ClientRequest[];
  ring?: Ring;
  verdict: Verdict;
  mission?: Progress;
  /** The log's lines from this position on. They replace any that the page has from there. */
  logStart: number;
  log: { atMs: number; kind: "request" | "ok" | "failed" | "fault" | "role" | "goal"; text: string }[];
}

export interface Progress {
  id: string;
  /** How many goals and walkthrough steps are done. */
  goals: number;
  steps: number;
  /** The next step's action, if the cluster is ready for it. */
  nextAction?: string;
  /** False if any of the run's actions came from a link. */
  isOwn: boolean;
}

/** Between two times, the share that is left of a timeout falls from one value to another. */
export interface Timer {
  setMs: number;
  dueMs: number;
  from: number;
  to: number;
}

export interface ClusterNode {
  name: string;
  isDown: boolean;
  isPartitioned: boolean;
  /** The number of the write whose value it holds. Messages and requests have one too, if they carry a value. */
  version?: number;
  /** Another node holds a later version. */
  isStale: boolean;
  state: {
    role: string;
    isLeader: boolean;
    value: string;
    detail: string;
    /** Raft's term, the end of its log, and the election timer of a running node that isn't the leader. */
    term?: number;
    log?: { index: number; term: number; command: string; isCommitted: boolean }[];
    timer?: Timer;
  };
}

export interface Packet {
  id: number;
  from: string;
  to: string;
  label: string;
  shortLabel: string;
  version?: number;
  /** A heartbeat or similar background traffic. */
  isRoutine: boolean;
  sentMs: number;
  arrivesMs: number;
  /** When it is lost, which may be shortly before or after the frame's time. */
  lostMs?: number;
}

export interface ClientRequest {
  person: string;
  node: string;
  summary: string;
  outcome: string;
  status: "waiting" | "ok" | "failed" | "stale";
  startMs: number;
  endMs?: number;
  /** The value that is written, or that the read returned. */
  value?: string;
  version?: number;
  /** What went wrong and why. */
  failure?: string;
  /** The client's timeout, while it waits. */
  timer?: Timer;
}

/** Positions are fractions of a full turn. */
export interface Ring {
  members: string[];
  points: { node: string; position: number }[];
  keys: { key: string; position: number; owner: string; value?: string; isStale: boolean }[];
}

export interface Verdict {
  finished: number;
  succeeded: number;
  medianMs?: number;
  slowestMs?: number;
  /** Present if the history isn't linearizable. */
  violation?: string;
  evidence: ClientRequest[];
}
