// Brings a link's target into view, wherever it is hidden: behind a prediction, or in a closed details element.
// A reader who looks a section up gets all of it. One who is working through the page keeps its predictions.
import { openAround } from "../dom";
import { drawSection, isReturning } from "./folds";
import { unfoldAround, unfoldSection } from "./guesses/main";

const root = document.documentElement;
const isReady = new Promise((resolve) => {
  new MutationObserver(resolve).observe(root, { attributeFilter: ["data-ready"] });
});

/** The target that the window stays on while charts are drawn, unless the reader moves on. */
let followed: Element | undefined;

/** Search results link to a cell's code or output, as "#cell-3.code" and "#cell-3.output". */
function cellPart(id: string): Element | null | undefined {
  const [, cell, part] = /^(cell-\d+)\.(code|output)$/.exec(id) ?? [];
  const selector = part === "code" ? ".code" : ":scope > .outputs";
  const found = cell ? document.getElementById(cell)?.querySelector(selector) : null;
  // Lets the browser follow the same link again, which fires no event.
  if (found) found.id = id;
  return found;
}

/** The fragment can be anything, such as a share link or a damaged address. */
function linkTarget({ hash }: { hash: string } = location): Element | null {
  const fragment = hash.slice(1);
  try {
    return document.getElementById(fragment) ?? cellPart(fragment)
      ?? document.getElementById(decodeURIComponent(fragment));
  } catch {
    return null;
  }
}

/** Resolves when the charts that came into view are drawn. */
function reveal(target: Element): Promise<unknown> {
  openAround(target);
  return Promise.all([unfoldAround(target), drawSection(target)]);
}

/** The browser handles the other links, and knows where the reader was if they come Back to one. */
function needsHelp(target: Element): boolean {
  if (!root.dataset.ready || target.closest(".folded, details:not(.deeper > *), .code, .outputs")) return true;
  // The browser may have opened the subsection, but its charts are still to be drawn.
  const pending = ":scope > details:not([open]), .chart:not([data-drawn], [data-failed], .folded *)";
  return Boolean(target.closest(".deeper")?.querySelector(pending));
}

/** A chart gets its height when it is drawn, which pushes down everything below it. */
async function follow(target: Element): Promise<void> {
  const isDrawn = reveal(target);
  followed = target;
  target.scrollIntoView();
  await Promise.all([isReady, isDrawn]);
  if (followed === target) target.scrollIntoView();
}

/** The front page's links to the bookmark send no referrer, unlike a symptom that leads to the same section. */
function isResuming(target: Element): boolean {
  const { store: { bookmark }, page } = window.book.work;
  return !document.referrer && bookmark?.page === page && bookmark.anchor === target.id;
}

/** A search result links to a paragraph or a cell, whose answer may be further down in its section. */
function lookUp(target: Element): void {
  const headings = [...document.querySelectorAll("article .prose > :is(h2, h3, h4)")];
  const isAbove = (heading: Element): boolean =>
    !(heading.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING);
  void unfoldSection(headings.findLast(isAbove) ?? target);
}

/** The history entry remembers a lookup, so that the section is still open after a reload or Back. */
function lookUpOnArrival(target: Element): void {
  const state = history.state as { isLookup?: boolean } | null;
  const isLookup = isReturning() ? state?.isLookup : !isResuming(target);
  if (!isLookup) return;
  history.replaceState({ ...state, isLookup }, "");
  lookUp(target);
}

function lookUpOnClick(event: MouseEvent): void {
  const link = (event.target as Element).closest("a");
  const isOnThisPage = link?.host === location.host && link.pathname === location.pathname;
  if (!isOnThisPage || link.matches(".sidebar a, .anchor")) return;
  const target = linkTarget(link);
  if (target) lookUp(target);
}

export function followLinks(): void {
  // A run from the playground scrolls to its result, which can come before a slow page has drawn its charts.
  for (const input of ["wheel", "pointerdown", "keydown", "cellresult"]) {
    addEventListener(input, () => { followed = undefined; }, { capture: true, passive: true });
  }
  addEventListener("hashchange", () => {
    followed = undefined;
    const target = linkTarget();
    if (target && needsHelp(target)) void follow(target);
  });
  // A link to the current address fires no hashchange, but the reader may have closed its target since.
  addEventListener("click", (event) => {
    const target = (event.target as Element).closest("a")?.href === location.href && linkTarget();
    if (target) void reveal(target);
  });
  addEventListener("click", lookUpOnClick);

  const target = linkTarget();
  if (!target) return;
  lookUpOnArrival(target);
  void (isReturning() ? reveal(target) : follow(target));
}
