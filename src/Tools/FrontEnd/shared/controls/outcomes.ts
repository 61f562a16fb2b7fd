// What is known about each setting of a panel's controls, laid out over the first two.
import { type ControlInput, type ControlState, type OutcomeKind, type Positions, positionsOf } from "./state";

/** The same as in OutcomeTable.cs. */
export const MAX_CELLS = 256;
/** A control with more options than this runs across the map, unless the other has even more. */
export const FEW_OPTIONS = 5;

export const SYMBOLS = { win: "★", safe: "✔", lucky: "≈", refused: "⊘", harm: "✘", failed: "!", none: "–" };
const MEANINGS = {
  win: "meets the goal", safe: "safe", lucky: "no harm", refused: "refused", harm: "harm", failed: "error",
  none: "no outcome",
};

export interface Finding {
  label: string;
  /** A run that meets the goal is a win, whatever it did to the system. */
  kind: OutcomeKind | "win" | "failed" | "none";
  detail?: string;
}

export interface Axes {
  across: ControlInput;
  /** A strip has none. */
  down: ControlInput | undefined;
}

export function axesOf([first, second]: ControlInput[]): Axes {
  const isLong = !second || first!.options.length > Math.max(FEW_OPTIONS, second.options.length);
  return isLong ? { across: first!, down: second } : { across: second, down: first };
}

export const sizeOf = (inputs: ControlInput[]): number =>
  inputs.slice(0, 2).reduce((size, { options }) => size * options.length, 1);

/** The map's settings, row by row, with any other controls where they are. There are none if it's too large. */
export function settingsOf(inputs: ControlInput[]): Positions[] {
  if (inputs.length === 0 || sizeOf(inputs) > MAX_CELLS) return [];
  const vary = (setting: Positions, axis: ControlInput | undefined): Positions[] =>
    axis?.options.map((label) => ({ ...setting, [axis.name]: label })) ?? [setting];
  const { across, down } = axesOf(inputs);
  return vary(positionsOf(inputs), down).flatMap((row) => vary(row, across));
}

/** Explains each symbol that a map shows: by its labels if it has one or two, and otherwise in general. */
export function legendOf(findings: (Finding | undefined)[]): string {
  const known = findings.filter((finding) => finding !== undefined);
  return [...new Set(known.map(({ kind }) => kind))].map((kind) => {
    const labels = [...new Set(known.filter((finding) => finding.kind === kind).map(({ label }) => label))];
    const meaning = labels.length > 2 || kind === "win" ? MEANINGS[kind] : labels.join(" or ");
    return `${SYMBOLS[kind]}\u00a0${meaning}${kind === "lucky" ? ", but only by luck" : ""}`;
  }).join("\u2003");
}

export class Outcomes {
  readonly #known = new Map<string, Finding>();

  /** @param isWanted Whether the function has ever named an outcome. */
  constructor(public isWanted = false) {}

  at(setting: Positions): Finding | undefined {
    return this.#known.get(JSON.stringify(setting));
  }

  /** @param asked Differs from the result's own setting where one control limits another's range. */
  record({ inputs, outcome, goal, hasFailed }: ControlState, asked = positionsOf(inputs)): void {
    const unnamed: Finding = hasFailed ? { label: "error", kind: "failed" } : { label: "no outcome", kind: "none" };
    const named = outcome ?? unnamed;
    const finding: Finding = goal?.isMet ? { ...named, kind: "win" } : named;
    const actual = positionsOf(inputs);
    const isInRange = Object.entries(asked).every(([name, label]) => (actual[name] ?? label) === label);
    this.#known.set(JSON.stringify(asked), isInRange ? finding : { label: "out of range", kind: "none" });
    this.#known.set(JSON.stringify(actual), finding);
    this.isWanted ||= outcome !== undefined;
  }

  firstUntried(inputs: ControlInput[]): Positions | undefined {
    return this.isWanted ? settingsOf(inputs).find((setting) => !this.at(setting)) : undefined;
  }
}
