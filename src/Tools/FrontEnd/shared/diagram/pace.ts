// How fast a diagram plays.

/** A whole run, when it plays by itself. */
export const WIN_MS = 4000;
/** One step, when the reader has pressed Play. */
export const STEP_MS = 1100;

export const prefersStillness = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** What plays a diagram. */
export interface Playable {
  /** Plays the whole run in about `WIN_MS`, and ends on the still picture. */
  playQuickly(): void;
}
