// Brings a link's target into view, wherever it is hidden: behind a prediction, or in a closed details element.
import { unfoldAround } from "./guesses/main";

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
function linkTarget(): Element | null {
  const fragment = location.hash.slice(1);
  try {
    return document.getElementById(fragment) ?? cellPart(fragment)
      ?? document.getElementById(decodeURIComponent(fragment));
  } catch {
    return null;
  }
}

/** Resolves when the charts that came into view are drawn. */
function reveal(target: Element): Promise<unknown> {
  for (const details of document.querySelectorAll("details")) details.open ||= details.contains(target);
  return unfoldAround(target);
}

/** A chart gets its height when it is drawn, which pushes down everything below it. */
async function follow(target: Element): Promise<void> {
  const isDrawn = reveal(target);
  followed = target;
  target.scrollIntoView();
  await Promise.all([isReady, isDrawn]);
  if (followed === target) target.scrollIntoView();
}

export function followLinks(): void {
  for (const input of ["wheel", "pointerdown", "keydown"]) {
    addEventListener(input, () => { followed = undefined; }, { capture: true, passive: true });
  }
  addEventListener("hashchange", () => {
    followed = undefined;
    const target = linkTarget();
    // The browser handles the other links, and knows where the reader was if they come Back to one.
    if (target && (!root.dataset.ready || target.closest(".folded, details, .code, .outputs"))) void follow(target);
  });

  const target = linkTarget();
  // After a reload or Back, the browser restores the reader's own position.
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (target) void (navigation?.type === "navigate" ? follow(target) : reveal(target));
}
