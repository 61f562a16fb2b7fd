// The same run is a win for a reader who is attacking, and a failure for one who has just edited the code.
import type { Status } from "./attack/board";
import type { Verdict } from "./state";

export interface Feedback {
  /** Only `safe` is green. `partial` is a fix that stops the reader's attack, but not every other. */
  tone: "plain" | "win" | "partial" | "safe" | "harm";
  text: string;
}

/** One run of a design under the reader's attack. */
export interface Attempt {
  /** The faults or settings, as a text that is the same whenever they are. */
  attack: string;
  /** Changes each time the cell runs again. */
  version: number;
  status: Status;
  finding: string;
  isFromSearch: boolean;
}

const SYMBOLS = { plain: "", win: "★ ", partial: "◐ ", safe: "✔ ", harm: "✘ " };
const UNBROKEN = "Nothing that we tried breaks it.";
const FAULTY = "It fails even without a fault:";

export const symbolOf = ({ tone }: Feedback): string => SYMBOLS[tone];

const say = (tone: Feedback["tone"], ...sentences: string[]): Feedback =>
  ({ tone, text: sentences.filter(Boolean).join(" ") });

export class Role {
  #latest: Attempt | undefined;
  /** Whether the latest attempt repeats the one before it, against a new run of the code. */
  #isReplay = false;
  /** Whether its attack had won before. */
  #hadWon = false;
  #winningAttack: string | undefined;

  /** Call it once for each result, in order. */
  record(attempt: Attempt): void {
    const previous = this.#latest;
    const isNewCode = previous !== undefined && previous.version !== attempt.version;
    this.#isReplay = isNewCode && previous.attack === attempt.attack && !attempt.isFromSearch;
    this.#hadWon = attempt.attack === this.#winningAttack;
    // A failure of the fault search has no picks, so the next run doesn't repeat it.
    if (attempt.status === "broken" && attempt.attack !== "[]") this.#winningAttack = attempt.attack;
    this.#latest = attempt;
  }

  /**
   * Says what the latest attempt means. The text is empty if there is nothing to say yet.
   * @param verdict How the design fares against all the other attacks, if they have been tried.
   */
  judge(verdict: Verdict | "pending" | undefined): Feedback {
    const { status, finding, isFromSearch } = this.#latest!;
    if (status === "faulty") return say("harm", FAULTY, finding);
    if (status === "unbroken") return say("safe", UNBROKEN, finding);
    if (status !== "broken") return this.#judgeSurvival(verdict);
    if (!this.#isReplay) return say("win", isFromSearch ? "The search broke it:" : "You broke it:", finding);
    const opening = this.#hadWon ? "That attack still wins" : "That attack breaks this code";
    return say("harm", finding ? `${opening}: ${finding}` : `${opening}.`);
  }

  #judgeSurvival(verdict: Verdict | "pending" | undefined): Feedback {
    const { status, finding } = this.#latest!;
    const harmless = status === "holds" ? "That broke no rule." : finding;
    const result = this.#hadWon ? "That attack is stopped." : harmless;
    if (verdict === undefined) {
      const advice = status === "holds" ? "Try another fault." : "";
      return this.#hadWon ? say("plain", result, "The others haven't been tried.") : say("plain", result, advice);
    }
    if (verdict === "pending") return say("plain", result, "Trying every attack on this code…");
    if (verdict.kind === "unbroken") return say("safe", UNBROKEN, verdict.text, finding);
    if (verdict.kind === "unclear") return say("plain", verdict.text);
    if (verdict.needsNoFault) return say("harm", FAULTY, verdict.text);
    const opening = this.#hadWon ? "That attack is stopped, but another one wins:" : "This code can be broken:";
    return say("partial", status === "holds" && !this.#hadWon ? harmless : "", opening, verdict.text);
  }
}
