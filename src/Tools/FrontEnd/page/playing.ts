// The way into a chapter's episode, which is the same page with "?play" in its address. See ../episode.
import { element, required } from "../dom";

// Assets/settings.js sets it on chapters that have one.
const { episode } = document.documentElement.dataset;

export const isPlaying = episode === "playing";

export function addPlayLink(): void {
  if (episode !== "offered") return;
  const link = element("a", { className: "episode", href: "?play", title: "This chapter's games, in ten minutes" });
  link.append("Play");
  required(document, ".bar .home").after(link);
}
