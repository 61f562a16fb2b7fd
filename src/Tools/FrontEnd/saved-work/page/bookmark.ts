// Remembers the section being read, for the front page's Continue link.
import type { Store } from "../data/store";
import { watchDetours } from "./detour";

const PAUSE_MS = 300;

export function followReading(store: Store, page: string): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>("body > .layout > .sidebar > .contents a")];
  const sections = links.map((link) => ({ anchor: decodeURIComponent(link.hash.slice(1)), section: link.textContent }));
  const isReached = ({ anchor }: { anchor: string }): boolean => {
    const heading = document.getElementById(anchor);
    // A heading in a closed explanation has no position.
    return heading !== null && heading.checkVisibility() && heading.getBoundingClientRect().top < innerHeight / 4;
  };

  let timer: number | undefined;
  const save = (): void => {
    timer = undefined;
    if (isOnDetour()) return;
    const current = sections.findLast(isReached);
    const previous = store.bookmark?.page === page ? store.bookmark : undefined;
    // Going back to the top is how the reader reaches the link to the front page, so it doesn't count.
    if (previous && !current) return;
    // A link can lead into an optional section from anywhere, so being there says nothing about the core path.
    const isPastCore = current && isOpenFold(current.anchor) ? previous?.isPastCore : hasReachedEndOfCore();
    const isNew = !previous || previous.anchor !== current?.anchor || previous.isPastCore !== isPastCore;
    if (isNew) store.bookmark = { page, anchor: "", section: "", ...current, isPastCore };
  };
  const isOnDetour = watchDetours(store, page, save);
  addEventListener("scroll", () => {
    clearTimeout(timer);
    timer = window.setTimeout(save, PAUSE_MS);
  }, { passive: true });
  addEventListener("pagehide", () => { if (timer !== undefined) save(); });
  addEventListener("DOMContentLoaded", save);
}

function isOpenFold(anchor: string): boolean {
  return document.getElementById(anchor)?.closest(".deeper")?.querySelector("details")?.open ?? false;
}

/** Looks for "Going deeper", or the tour's last section. Returns undefined on other pages, such as a challenge. */
function hasReachedEndOfCore(): boolean | undefined {
  const heading = document.querySelector("h2[id^=going-deeper], h2#the-full-course");
  return heading ? heading.getBoundingClientRect().top < innerHeight : undefined;
}
