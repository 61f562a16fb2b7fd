// What the reader has achieved in a round. It's kept as a tick, which is never a verdict on the present code.
import type { Moves } from "./moves";

export const FEATS = ["won", "fixed"] as const;
export type Feat = typeof FEATS[number];

export class Feats {
  /** What the result on show achieves. */
  #current: Feat | undefined;
  /** The faults that "Show me" has picked, for as long as they stay in place. */
  #givenAway: string | undefined;

  /** Whether the reader has been handed the fix. */
  isFixGivenAway = false;

  get isFixed(): boolean {
    return this.#current === "fixed";
  }

  /** Call it after each change. Returns a feat once, when the result begins to achieve it. */
  follow(moves: Moves): Feat | undefined {
    if (!moves.isCurrent) return undefined;
    const previous = this.#current;
    this.#current = this.#featOf(moves);
    const isEarned = this.#current !== previous && !(this.isFixed && this.isFixGivenAway);
    return isEarned ? this.#current : undefined;
  }

  /** Words the saved feats, apart from the one that the verdict is announcing. */
  describe(saved: readonly Feat[]): string {
    const earlier = FEATS.filter((feat) => saved.includes(feat) && feat !== this.#current);
    return earlier.length > 0 ? `✔ You ${earlier.join(" and ")} this earlier` : "";
  }

  #featOf({ shown: { attack, hasFailed }, isWon, isSettingGivenAway, verdict }: Moves): Feat | undefined {
    const picks = JSON.stringify(attack?.picks);
    if (attack?.board?.isFromSearch) this.#givenAway = picks;
    else if (picks !== this.#givenAway) this.#givenAway = undefined;
    if (hasFailed) return undefined;
    if (isWon) return this.#givenAway === undefined && !isSettingGivenAway ? "won" : undefined;
    const isUnbroken = verdict !== "pending" && verdict?.kind === "unbroken";
    return isUnbroken && attack?.board?.status !== "faulty" ? "fixed" : undefined;
  }
}
