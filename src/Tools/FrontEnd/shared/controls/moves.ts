// Decides when a panel's function runs: one call at a time, for the newest values, then for a verdict on an edit,
// and then for "Try all".
import { Outcomes } from "./outcomes";
import {
  attackAt, type AttackRequest, type ControlInput, type ControlState, OUTCOME_ONLY, type Positions, positionsOf,
  type Verdict, VERDICT, VERDICT_ONLY,
} from "./state";

/** A function that takes longer than this waits until the slider is released. */
const SLOW_MS = 300;
const THROWS: Verdict = { kind: "unclear", text: "This run breaks no rule, but another attack ends in an error." };

/** Calls the function. It may have to start C# first, so it reads the positions last. */
export type Call = (read: () => Positions, showsOutputs: boolean) => Promise<ControlState>;

function moveTo(input: ControlInput, label: string | undefined): ControlInput {
  const value = input.options.findIndex((option) => option === label);
  return value < 0 ? input : { ...input, value };
}

export const isAttack = ({ attack, goal }: ControlState): boolean => attack !== undefined || goal?.isAttack === true;

const isBroken = ({ attack, goal }: ControlState): boolean =>
  goal?.isMet === true || attack?.board?.status === "broken" || attack?.board?.status === "faulty";

const isBreakable = (verdict: Verdict | "pending"): boolean => verdict !== "pending" && verdict.kind === "breakable";

function verdictOnOwnAttack({ attack, goal, inputs }: ControlState): Verdict {
  if (!attack?.board) return { kind: "breakable", text: goal?.finding ?? "", setting: positionsOf(inputs) };
  const { finding, chips } = attack.board;
  return { kind: "breakable", text: [finding, ...chips.map(({ text }) => `${text}.`)].join(" ") };
}

export class Moves {
  /** The inputs as the reader has set them. */
  inputs: ControlInput[];
  /** The faults that the reader has clicked, if this is an attack. */
  attack: AttackRequest;
  /** How often the cell has run again. */
  version = 0;
  /** How the code fares against every attack. There is none until it has been edited. */
  verdict: Verdict | "pending" | undefined;
  outcomes = new Outcomes();
  isRunning = false;
  /** Whether "Try all" is at work. */
  isSweeping = false;
  /** Why the last call gave no result. */
  problem: string | undefined;
  /** Tells whether the code behind the panel differs from the course's. Untouched code gets no verdict. */
  isEdited = (): Promise<boolean> => Promise.resolve(true);
  /** The setting that "Show me" has picked, until the reader moves a control. */
  #givenAway: Positions | undefined;
  #isHeld = false;
  #isSlow = false;
  /** Positions to run in place of the inputs' own, even if the result looks current. */
  #wanted: Positions | undefined;
  #edits = 0;

  /** @param shown The result that is on the page. */
  constructor(
    public shown: ControlState,
    private readonly call: Call,
    private readonly onChange: () => void,
    private readonly now = (): number => performance.now(),
  ) {
    this.inputs = shown.inputs;
    this.attack = { picks: shown.attack?.picks ?? [] };
    this.outcomes.record(shown);
  }

  /** Whether the inputs are at the values that produced the result. */
  get isCurrent(): boolean {
    const { inputs, attack } = this.shown;
    const hasSamePicks = JSON.stringify(this.attack.picks) === JSON.stringify(attack?.picks);
    if (attack) return hasSamePicks && !this.attack.wantsAnswer;
    return this.inputs.every(({ value }, index) => value === inputs[index]!.value);
  }

  get isAtStart(): boolean {
    const hasFaults = this.attack.picks.length > 0 || this.showsFaultSearch;
    return !hasFaults && this.inputs.every(({ value, start }) => value === start);
  }

  /** Whether the picture is a failure that only the judge found, and that no pick or setting gives. */
  get showsFaultSearch(): boolean {
    const { attack, verdict } = this.shown;
    if (!attack) return verdict?.kind === "breakable" && !verdict.setting;
    return attack.board?.isFromSearch === true && attack.picks.length === 0;
  }

  get isSettingGivenAway(): boolean {
    return JSON.stringify(this.#givenAway) === JSON.stringify(positionsOf(this.shown.inputs));
  }

  /** Whether a verdict names a harm that the picture doesn't show yet. */
  get hasHarmToShow(): boolean {
    const isOnShow = this.showsFaultSearch || this.isSettingGivenAway || isBroken(this.shown);
    return this.verdict !== undefined && isBreakable(this.verdict) && !isOnShow;
  }

  /** Whether the result meets the goal, or breaks the design that the reader is attacking. */
  get isWon(): boolean {
    const { goal, attack } = this.shown;
    return goal?.isMet === true || attack?.board?.status === "broken";
  }

  get isSettled(): boolean {
    return this.isCurrent && !this.isRunning && !this.#isHeld;
  }

  /** @param isHeld Whether the reader is still dragging. */
  set(name: string, value: number, isHeld: boolean): Promise<void> {
    const isMove = this.inputs.some((input) => input.name === name && input.value !== value);
    if (!isMove && isHeld === this.#isHeld) return Promise.resolve();
    this.#isHeld = isHeld;
    if (isMove) this.#wanted = this.#givenAway = undefined;
    return this.#change(this.inputs.map((input) => input.name === name ? { ...input, value } : input));
  }

  setAttack(attack: AttackRequest): Promise<void> {
    this.attack = attack;
    return this.#change(this.inputs);
  }

  /** Shows the run behind a cell of the outcome map. */
  select(setting: Positions): Promise<void> {
    this.#wanted = this.outcomes.at(setting) && !this.showsFaultSearch ? undefined : setting;
    return this.#change(this.inputs.map((input) => moveTo(input, setting[input.name])));
  }

  /** Shows the harm that the verdict names: with the controls if they can, and otherwise as the judge's own run. */
  showHarm(): Promise<void> {
    this.#givenAway = this.verdict === "pending" ? undefined : this.verdict?.setting ?? undefined;
    if (this.#givenAway) return this.select(this.#givenAway);
    this.#wanted = { ...positionsOf(this.inputs), ...VERDICT };
    return this.#change(this.inputs);
  }

  /** Makes the winning move: an attack's own answer, or else a setting, with the other controls at their start. */
  giveAway(setting: Positions): Promise<void> {
    if (this.shown.attack) return this.setAttack({ picks: [], wantsAnswer: true });
    const atStart = this.inputs.map((input) => ({ ...input, value: input.start }));
    this.#givenAway = { ...positionsOf(atStart), ...setting };
    return this.select(this.#givenAway);
  }

  reset(): Promise<void> {
    this.#isHeld = false;
    if (this.showsFaultSearch) this.#wanted = {};
    if (this.shown.attack) return this.setAttack({ picks: [] });
    // Only the function knows the start of a control whose range depends on another.
    const isAtStart = !this.isRunning && this.shown.inputs.every(({ value, start }) => value === start);
    this.#wanted = isAtStart && !this.showsFaultSearch ? undefined : {};
    return this.#change(this.inputs.map((input) => ({ ...input, value: input.start })));
  }

  /** Starts to run the map's untried settings, or stops after the one that is running. */
  toggleSweep(): Promise<void> {
    this.isSweeping = !this.isSweeping;
    return this.#change(this.inputs);
  }

  /** Empties the map, because the code has changed. */
  forget(): void {
    this.#edits++;
    this.outcomes = new Outcomes(this.outcomes.isWanted);
    this.isSweeping = false;
    this.onChange();
  }

  /** Takes in a new run of the cell. An input stays where the reader put it, unless the code has a new start for it. */
  restart(state: ControlState): Promise<void> {
    const mayBeFix = this.#edits > 0 || this.verdict !== undefined || isBroken(this.shown);
    this.shown = state;
    this.version++;
    this.verdict = mayBeFix && isAttack(state) ? "pending" : undefined;
    this.outcomes = new Outcomes(state.hasFailed && this.outcomes.isWanted);
    this.outcomes.record(state);
    return this.#change(state.inputs.map((input) => {
      const old = this.inputs.find(({ name }) => name === input.name);
      const isSame = old !== undefined && old.options[old.start] === input.options[input.start];
      return isSame ? moveTo(input, old.options[old.value]) : input;
    }));
  }

  async #change(inputs: ControlInput[]): Promise<void> {
    this.inputs = inputs;
    this.problem = undefined;
    if (this.isRunning) return this.onChange();
    while (this.problem === undefined && !(this.#isSlow && this.#isHeld)) {
      const job = this.#nextJob();
      if (!job) break;
      this.isRunning = true;
      this.onChange();
      await job().catch((error: Error) => this.#fail(error));
      this.isRunning = false;
    }
    this.isSweeping = false;
    this.onChange();
  }

  #fail({ message }: Error): void {
    this.problem = message;
    // Otherwise the next edit would give the answer away.
    this.attack = { picks: this.attack.picks };
  }

  #nextJob(): (() => Promise<void>) | undefined {
    if (!this.isCurrent || this.#wanted !== undefined) return () => this.#run();
    if (this.verdict === "pending" && !this.shown.hasFailed) return () => this.#judge();
    // The reader's own attack settles it, even one that the judge has missed.
    const isRefuted = this.verdict !== undefined && isBroken(this.shown) && !isBreakable(this.verdict);
    if (isRefuted) this.verdict = verdictOnOwnAttack(this.shown);
    const untried = this.isSweeping ? this.outcomes.firstUntried(this.inputs) : undefined;
    return untried && (() => this.#try(untried));
  }

  async #judge(): Promise<void> {
    let { version } = this;
    let verdict: Verdict | undefined;
    try {
      if (!await this.isEdited()) return;
      if (isBroken(this.shown)) {
        verdict = verdictOnOwnAttack(this.shown);
        return;
      }
      const state = await this.call(() => {
        version = this.version;
        return { ...positionsOf(this.inputs), ...VERDICT_ONLY };
      }, false);
      verdict = state.verdict ?? THROWS;
    } finally {
      // A search that the reader has stopped doesn't start again.
      if (version === this.version) this.verdict = verdict;
    }
  }

  async #try(setting: Positions): Promise<void> {
    const edits = this.#edits;
    const state = await this.call(() => ({ ...setting, ...OUTCOME_ONLY }), false);
    if (edits === this.#edits) this.outcomes.record(state, setting);
  }

  async #run(): Promise<void> {
    let [before, wanted, edits, startedAt] = [positionsOf(this.inputs), this.#wanted, this.#edits, 0];
    let { attack } = this;
    const state = await this.call(() => {
      attack = this.attack;
      [before, wanted, edits, startedAt] = [positionsOf(this.inputs), this.#wanted, this.#edits, this.now()];
      return this.shown.attack ? attackAt(attack) : wanted ?? before;
    }, true);
    if (attack === this.attack) this.attack = { picks: state.attack?.picks ?? [] };
    if (wanted === this.#wanted) this.#wanted = undefined;
    this.#isSlow = this.now() - startedAt > SLOW_MS;
    this.shown = state;
    if (edits === this.#edits) this.outcomes.record(state, wanted ?? before);
    // The result may have other inputs or ranges, and the reader may have moved on in the meantime.
    const after = positionsOf(this.inputs);
    this.inputs = state.inputs.map((input) =>
      after[input.name] === before[input.name] ? input : moveTo(input, after[input.name]));
  }
}
