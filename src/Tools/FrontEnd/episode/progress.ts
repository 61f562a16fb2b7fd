// An episode's progress is its chapter's ticks, so a win counts in both views.
import type { Feat } from "../shared/controls/feats";
import type { Screen } from "./contract";
import type { Chapter } from "./scene";

const FEAT_OF: Partial<Record<Screen["kind"], Feat>> = { round: "won", fix: "fixed" };

export const isGame = ({ kind }: Screen): boolean => kind in FEAT_OF;

export function isAchieved({ kind, cell }: Screen, { session: { store, page } }: Chapter): boolean {
  return store.rounds.featsIn({ page, cell, panel: 0 }).some((feat) => feat === FEAT_OF[kind]);
}

/** A reader who comes back continues after the games that they've won in a row. After all of them, they start over. */
export function resumeAt(screens: readonly Screen[], isDone: (screen: Screen) => boolean): number {
  const open = screens.findIndex((screen) => isGame(screen) && !isDone(screen));
  return open < 0 ? 0 : screens.slice(0, open).findLastIndex(isGame) + 1;
}
