// What a cell's `Interact` shows. ControlBundle.cs writes it, and notebooks keep it, so it has a version.
import type { Board } from "./attack/board";

export const CONTROLS_MIME_TYPE = "application/vnd.fundamentals.controls+json";

export interface ControlInput {
  name: string;
  kind: "slider" | "choice" | "toggle" | "order";
  /** A label for each position, with the unit. A toggle has "off" and "on". */
  options: string[];
  start: number;
  value: number;
}

/** The faults that the reader has clicked into an attack's picture. */
export interface Attack {
  /** Only C# reads one. */
  picks: string[];
  /** What the run made of them. There is none if the scenario threw. */
  board?: Board | null;
}

/** What the next run of an attack should do. See AttackInput.cs. */
export interface AttackRequest {
  picks: string[];
  /** The reader has pressed "Show me". */
  wantsAnswer?: boolean;
}

/** How an edited design fares in its round. See Verdict.cs. */
export interface Verdict {
  kind: "breakable" | "unbroken" | "unclear";
  /** The harm and what causes it, what was tried, or why that proves nothing. */
  text: string;
  needsNoFault?: boolean;
  /** Where to put the controls to see the harm, if they can show it. */
  setting?: Positions | null;
}

export type OutcomeKind = "safe" | "lucky" | "refused" | "harm";

export interface ControlState {
  version: 1;
  inputs: ControlInput[];
  /** An attack's goal that is met has a finding, which names the setting and the harm. */
  goal: { text: string; isMet: boolean; success?: string; isAttack?: boolean; finding?: string } | null;
  attack?: Attack;
  /** Only in the answer to `VERDICT`. */
  verdict?: Verdict;
  outcome?: { label: string; kind: OutcomeKind; detail: string };
  /** The function threw, and the error is among its outputs. */
  hasFailed: boolean;
  /** Each output's forms, by MIME type. A page of the book has them as HTML instead. */
  outputs?: Record<string, unknown>[];
  /** The forms of a failing run, for a reader who can't click an attack. */
  still?: Record<string, string>;
}

/** The label that each input is at, by its name. An index would mean another value once a range has changed. */
export type Positions = Record<string, string>;

/** Added to positions, this spares the engine from rendering the result. See Interactions.cs. */
export const OUTCOME_ONLY: Positions = { "": "" };

/** Added to positions, this has the engine judge the design, and render the harm that it finds. See ControlPanel.cs. */
export const VERDICT: Positions = { " ": "" };

export const VERDICT_ONLY: Positions = { ...OUTCOME_ONLY, ...VERDICT };

export const attackAt = (request: AttackRequest): Positions => ({ attack: JSON.stringify(request) });

/** Whether it has a goal to reach or a design to break. */
export const isGame = ({ goal, attack }: ControlState): boolean => Boolean(goal ?? attack);

export const positionsOf = (inputs: ControlInput[]): Positions =>
  Object.fromEntries(inputs.map(({ name, options, value }) => [name, options[value]!]));

/** Returns undefined for another version, or for something that only looks like a state. */
export function readState(json: string): ControlState | undefined {
  try {
    const state = JSON.parse(json) as ControlState;
    const isValid = state.version === 1 && state.inputs.every(({ name, options, start, value }) =>
      [name, options[start], options[value]].every((text) => typeof text === "string"));
    return isValid ? migrate(state) : undefined;
  } catch {
    return undefined;
  }
}

/** Outputs that release 1 saved have their attack as an input of the kind "picks", with no fault chosen. */
function migrate(state: ControlState): ControlState {
  const [input] = state.inputs as { kind: string; board?: Board }[];
  return input?.kind === "picks" ? { ...state, inputs: [], attack: { picks: [], board: input.board ?? null } } : state;
}
