// The episode's part of the page's header: a link to each round with its tick, and the way to the chapter.
import { element, required } from "../dom";
import { isPresenting } from "../page/presenting";
import type { EpisodeData, Screen } from "./contract";
import { isAchieved } from "./progress";
import type { Chapter } from "./scene";

export const addressOf = (id: string): string => `?play=${encodeURIComponent(id)}${isPresenting ? "&present" : ""}`;

export class Steps {
  /** Each link, with the position of the screen that it stands for. The screens that lead up to it count too. */
  readonly #links: { link: HTMLAnchorElement; screen: Screen; index: number }[];

  constructor({ title, screens }: EpisodeData, private readonly chapter: Chapter, goTo: (index: number) => void) {
    const rounds = screens.filter(({ kind }) => kind === "round");
    const hasLink = ({ kind }: Screen, index: number): boolean =>
      kind === "work" ? screens[index + 1]?.kind !== "work" : kind !== "picture";
    this.#links = screens.flatMap((screen, index) => {
      if (screen.kind === "picture" || !hasLink(screen, index)) return [];
      const label = { round: `${rounds.indexOf(screen) + 1}`, fix: "Fix it", work: "At work" }[screen.kind];
      const first = screens.slice(0, index).findLastIndex(hasLink) + 1;
      const link = element("a", { href: addressOf(screens[first]!.id), title: screen.title }, label);
      link.addEventListener("click", (event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        goTo(first);
      });
      return [{ link, screen, index }];
    });
    const read = element("a", { href: location.pathname }, "Read the chapter");
    const present = element("a", { className: "present", href: "?play&present", hidden: isPresenting }, "Present");
    required(document, ".bar .home").after(element("nav", { className: "episode-steps", ariaLabel: "Episode" },
      element("b", {}, title), element("span", {}, ...this.#links.map(({ link }) => link)), read, present));
    chapter.session.onRefresh(() => this.#showTicks());
    this.#showTicks();
  }

  mark(position: number): void {
    const current = this.#links.find(({ index }) => index >= position);
    for (const each of this.#links) each.link.ariaCurrent = each === current ? "step" : null;
  }

  #showTicks(): void {
    for (const { link, screen } of this.#links) {
      const isDone = isAchieved(screen, this.chapter);
      link.classList.toggle("done", isDone);
      link.ariaLabel = `${link.textContent}: ${screen.title}${isDone ? ", done" : ""}`;
    }
  }
}
