// Keeps the chapters that a missed question links to. The service worker keeps the review's own page unasked.
import { askServiceWorker } from "../live/offline";

const CHAPTER_SCRIPTS = ["cells.js", "charts.js", "definitions.js", "plotly-subset.js"].map((name) => `assets/${name}`);

/** Also starts the service worker, if this is the first page that the reader opens. */
export function saveForOffline(pages: readonly string[]): void {
  const prefixes = pages.length > 0 ? [...pages.map(decodeURIComponent), ...CHAPTER_SCRIPTS] : [];
  // Private windows and plain HTTP may not allow a service worker. The review still works online.
  void askServiceWorker({ type: "cache", prefixes }).catch(() => {});
}
