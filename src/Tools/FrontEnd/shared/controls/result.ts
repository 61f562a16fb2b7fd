// Reads a panel's outputs: what to announce, and how the reader was looking at them.
import { element } from "../../dom";
import type { DiagramView } from "../diagram/main";

const MAX_TITLE = 200;

/** A picture's title, or else the beginning of the text. */
export function titleOf(panel: Element): string {
  const picture = panel.querySelector("img[alt], .plot[aria-label]");
  const text = panel.querySelector<HTMLElement>(".error")?.innerText
    ?? (picture?.getAttribute("alt") ?? picture?.ariaLabel)?.split("\n")[0]
    ?? [...panel.children].map((output) => (output as HTMLElement).innerText).join(" ");
  return text.replace(/\s+/g, " ").trim().slice(0, MAX_TITLE);
}

/** Offers an attack's failing run to a reader who can't make one. */
export function foldedStill({ "image/svg+xml": svg = "", "text/plain": alt = "" }: Record<string, string>): HTMLElement {
  const picture = element("img", { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt, loading: "lazy" });
  return element("details", { className: "still" }, element("summary", {}, "Show me a failing run"), picture);
}

const picturesOf = (panel: Element): ParentNode[] =>
  [...panel.querySelectorAll("diagram-view, .chart")].map((picture) => picture.shadowRoot ?? picture);

const diagramsOf = (panel: Element): DiagramView[] => [...panel.querySelectorAll<DiagramView>("diagram-view")];

/** Plays the run that has won. */
export function playWin(panel: Element): void {
  diagramsOf(panel)[0]?.play();
}

/** Notes what is chosen, enlarged, scrolled and unfolded, and returns a function that restores that. */
export function rememberView(panel: Element): () => void {
  const open = [...panel.querySelectorAll("details")].map((details) => details.open);
  const scrolls = picturesOf(panel).map((picture) => picture.querySelector(".enlarged, .full-size > .frame")
    && [...picture.querySelectorAll(".frame")].map(({ scrollLeft }) => scrollLeft));
  const tabs = diagramsOf(panel).map(({ chosenTab }) => chosenTab);
  return () => {
    diagramsOf(panel).forEach((diagram, index) => tabs[index] && diagram.choose(tabs[index]));
    panel.querySelectorAll("details").forEach((details, index) => { details.open ||= open[index] ?? false; });
    picturesOf(panel).forEach((picture, index) => {
      const lefts = scrolls[index];
      if (!lefts) return;
      picture.querySelector<HTMLElement>("button.zoom, .chart-size")?.click();
      picture.querySelectorAll(".frame").forEach((frame, part) => { frame.scrollLeft = lefts[part] ?? 0; });
    });
  };
}
