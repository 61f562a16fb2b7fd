// Shows how many rounds the reader has won and fixed, on the front page and in the list of chapters.
import { element } from "../../dom";
import { FEATS } from "../../shared/controls/feats";
import { pageOf } from "../data/migration";
import type { RoundTick } from "../data/rounds";
import type { Store } from "../data/store";

/** Such as "3 won, 1 fixed". It's empty without ticks. */
export function countRounds(ticks: readonly RoundTick[]): string {
  const counts = FEATS.map((feat) => ({ feat, count: ticks.filter((tick) => tick.feat === feat).length }));
  return counts.filter(({ count }) => count > 0).map(({ feat, count }) => `${count} ${feat}`).join(", ");
}

export function ticksOf(store: Store, link: HTMLAnchorElement): RoundTick[] {
  const page = pageOf(store.root, link.pathname);
  return store.rounds.ticks.filter((tick) => tick.page === page);
}

export function showRoundsInSidebar(store: Store): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>(".chapter-list a")];
  const render = (): void => {
    for (const link of links) {
      const counts = countRounds(ticksOf(store, link));
      link.querySelector(".rounds")?.remove();
      if (counts) link.append(element("small", { className: "rounds" }, `Rounds: ${counts}`));
    }
  };
  store.onChange(render);
  render();
}

/** Links to the first episode with a round left to win, for a reader who has played before. */
export function playOnLink(store: Store): HTMLElement[] {
  const hasRoundsLeft = (link: HTMLAnchorElement): boolean => {
    const won = ticksOf(store, link).filter(({ feat }) => feat === "won").map(({ cell }) => cell);
    return link.dataset.rounds!.split(" ").some((round) => !won.includes(round));
  };
  const episodes = [...document.querySelectorAll<HTMLAnchorElement>(".chapters a.episode")];
  const latest = episodes.findLastIndex((link) => ticksOf(store, link).length > 0);
  const next = latest < 0 ? undefined : [...episodes.slice(latest), ...episodes].find(hasRoundsLeft);
  return next ? [element("a", { className: "play-on", href: next.href }, `Play on: ${next.title}`)] : [];
}
