// Remembers the section being read, for the front page's Continue link.
import type { Store } from "../data/store";

const PAUSE_MS = 300;

export function followReading(store: Store, page: string): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>("body > .layout > .sidebar > .contents a")];
  const sections = links.map((link) => ({ anchor: decodeURIComponent(link.hash.slice(1)), section: link.textContent }));
  const isReached = ({ anchor }: { anchor: string }): boolean =>
    (document.getElementById(anchor)?.getBoundingClientRect().top ?? Infinity) < innerHeight / 4;

  let timer: number | undefined;
  const save = (): void => {
    timer = undefined;
    const current = sections.findLast(isReached);
    // Going back to the top is how the reader reaches the link to the front page, so it doesn't count.
    const isNew = store.bookmark?.page !== page || (current && current.anchor !== store.bookmark.anchor);
    if (isNew) store.bookmark = { page, anchor: "", section: "", ...current };
  };
  addEventListener("scroll", () => {
    clearTimeout(timer);
    timer = window.setTimeout(save, PAUSE_MS);
  }, { passive: true });
  addEventListener("pagehide", () => { if (timer !== undefined) save(); });
  addEventListener("DOMContentLoaded", save);
}
