// An episode's last screen: what the reader has learned, and two ways on.
import { element } from "../dom";
import { readWorkData } from "../saved-work/ui";
import type { EpisodeData, Screen } from "./contract";
import { isAchieved } from "./progress";
import { type Chapter, heading, prose } from "./scene";

export function createFinish({ screens, next, chapter: title }: EpisodeData, chapter: Chapter): HTMLElement {
  const rounds = screens.filter(({ kind }) => kind === "round");
  const won = rounds.filter((round) => isAchieved(round, chapter)).length;
  const isFixed = screens.some((screen) => screen.kind === "fix" && isAchieved(screen, chapter));
  const result = `You won ${won} of ${rounds.length} rounds${isFixed ? ", and fixed the code" : ""}`;
  const takeaway = ({ takeaway }: Screen): HTMLElement[] => takeaway ? [element("li", {}, prose("", takeaway))] : [];
  const checks = screens.map((screen) => screen.checks ?? "").join("");
  const exercise = readWorkData()!.exercises.findLast(({ isOptional }) => !isOptional);
  const ways = [
    exercise
      ? way("Solve the exercise", exercise.title, `${location.pathname}#${exercise.anchor}`)
      : way("Read it", title, location.pathname),
    next
      ? way("Play the next episode", next.title, next.address)
      : way("Choose a chapter", "All chapters", "index.html"),
  ];
  const reading = element("a", { href: location.pathname }, title);
  return element("section", { className: "screen finish" },
    heading("What to remember", result),
    element("div", { className: "summary" },
      element("div", {}, element("h2", {}, "The ideas"), element("ul", {}, ...screens.flatMap(takeaway))),
      element("div", { hidden: !checks }, element("h2", {}, "In your next code review"), prose("", checks))),
    element("nav", { ariaLabel: "Where to go next" }, ...ways),
    element("p", { hidden: !exercise }, "The chapter explains each step, and has more: ", reading, "."));
}

const way = (label: string, title: string, href: string): HTMLElement =>
  element("a", { className: "go-on", href }, element("small", {}, label), title);
