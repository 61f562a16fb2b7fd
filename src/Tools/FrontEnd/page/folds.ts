// The folded subsections of "Going deeper", and the folded code of scaffolding cells.
import { required } from "../dom";
import { list, number, parseJson } from "../saved-work/data/shape";

const folds = [...document.querySelectorAll<HTMLDetailsElement>(".deeper > details, .hidden-input")];
const storageKey = `folds ${location.pathname}`;

/** Whether this is a reload, Back or Forward, after which the browser restores the reader's position. */
export function isReturning(): boolean {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  return navigation?.type !== "navigate";
}

/** Draws the charts in the subsection around an element. They wait for it to open, because they need its width. */
export async function drawSection(inner: Element): Promise<void> {
  const section = inner.closest(".deeper");
  if (section) await window.drawCharts?.(section);
}

function toggleByHeading(section: Element): void {
  const details = required<HTMLDetailsElement>(section, ":scope > details");
  required(section, "h3").addEventListener("click", ({ target }) => {
    if (!(target as Element).closest("a") && !getSelection()?.toString()) details.open = !details.open;
  });
  details.addEventListener("toggle", () => void drawSection(details));
}

function openWhilePrinting(): void {
  const opened: HTMLDetailsElement[] = [];
  addEventListener("beforeprint", () => {
    opened.push(...folds.filter(({ open }) => !open));
    for (const details of opened) details.open = true;
    // The toggle events come too late for the printout.
    void window.drawCharts?.(document.body);
  });
  addEventListener("afterprint", () => {
    for (const details of opened.splice(0)) details.open = false;
  });
}

/** A restored scroll position is only right if the same folds are open. Without storage, they start closed. */
function keepAcrossReloads(): void {
  addEventListener("pagehide", () => ignoreErrors(() => {
    sessionStorage.setItem(storageKey, JSON.stringify(folds.flatMap(({ open }, index) => open ? [index] : [])));
  }));
  if (!isReturning()) return;
  ignoreErrors(() => {
    const indexes = parseJson(sessionStorage.getItem(storageKey) ?? "[]", list(number));
    for (const index of indexes) folds[index]?.setAttribute("open", "");
  });
}

function ignoreErrors(action: () => void): void {
  try {
    action();
  } catch { /* Which folds were open isn't worth a warning. */ }
}

export function addFolds(): void {
  if (folds.length === 0) return;
  document.querySelectorAll(".deeper").forEach(toggleByHeading);
  openWhilePrinting();
  keepAcrossReloads();
}
