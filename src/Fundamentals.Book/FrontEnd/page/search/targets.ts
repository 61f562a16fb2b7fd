// Search results link to a cell's code or output, as "#cell-3.code" and "#cell-3.output", and to closed details.

function cellPart(id: string): Element | null | undefined {
  const [, cell, part] = /^(cell-\d+)\.(code|output)$/.exec(id) ?? [];
  return cell ? document.getElementById(cell)?.querySelector(part === "code" ? ".code" : ":scope > .outputs") : null;
}

function revealTarget(): void {
  const id = location.hash.slice(1);
  const part = cellPart(id);
  if (part && part.id !== id) {
    part.id = id;
    // Now that the element can be found, the script that unfolds answers gets another look at the link.
    dispatchEvent(new HashChangeEvent("hashchange"));
  }
  const target = document.getElementById(id);
  target?.closest("details")?.setAttribute("open", "");
  part?.scrollIntoView();
}

/** Charts above the target get their height after the browser has scrolled, which pushes the target down. */
function scrollAgainWhenReady(): void {
  const root = document.documentElement;
  const observer = new MutationObserver(() => {
    observer.disconnect();
    document.getElementById(location.hash.slice(1))?.scrollIntoView({ behavior: "instant" });
  });
  observer.observe(root, { attributeFilter: ["data-ready"] });
  for (const input of ["wheel", "pointerdown", "keydown"]) {
    addEventListener(input, () => observer.disconnect(), { once: true, passive: true });
  }
}

export function followSearchLinks(): void {
  addEventListener("hashchange", revealTarget);
  document.addEventListener("DOMContentLoaded", revealTarget);
  // After a reload or Back, the browser restores the reader's own position.
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (location.hash && navigation?.type === "navigate") scrollAgainWhenReady();
}
