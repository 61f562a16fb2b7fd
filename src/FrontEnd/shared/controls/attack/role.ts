// The same run is a win for a reader who is attacking, and a failure for one who has just edited the code.
import type { Board } from "./board";

export interface Feedback {
  tone: "plain" | "win" | "safe" | "harm";
  text: string;
}

type Result = Pick<Board, "status" | "finding" | "isFromSearch">;

export class Role {
  #lastPicks = "";
  #winningPicks: string | undefined;
  /** Whether the picks that last broke the design have since failed to. */
  #hasFix = false;

  /** Call it once for each run, in order. */
  judge(picks: string, { status, finding, isFromSearch }: Result): Feedback {
    // A click changes the picks, so only a new run of the code repeats them.
    const isReplay = picks === this.#lastPicks && !isFromSearch;
    this.#lastPicks = picks;
    switch (status) {
      case "faulty": return { tone: "harm", text: `It fails even without a fault: ${finding}` };
      case "broken": return this.#judgeBreak(picks, finding, isReplay, isFromSearch);
      case "holds": return this.#judgeSurvival(picks);
      case "unbroken": return { tone: "safe", text: finding };
      default: return { tone: "plain", text: finding };
    }
  }

  #judgeBreak(picks: string, finding: string, isReplay: boolean, isFromSearch: boolean): Feedback {
    const victim = this.#hasFix ? "your fix" : "it";
    this.#winningPicks = picks;
    this.#hasFix = false;
    if (isReplay) return { tone: "harm", text: `The same faults break this code: ${finding}` };
    return { tone: "win", text: `${isFromSearch ? "The search" : "You"} broke ${victim}: ${finding}` };
  }

  #judgeSurvival(picks: string): Feedback {
    this.#hasFix ||= picks === this.#winningPicks;
    return this.#hasFix
      ? { tone: "safe", text: "Your fix survives these faults. Can you break it another way?" }
      : { tone: "plain", text: "That did no harm. Add another fault, or remove this one." };
  }
}
