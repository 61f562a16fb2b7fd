// Keeps the playground for offline use. The rest of the book is far larger, and is saved once a reader runs a cell.
import { askServiceWorker } from "../live/offline";

/** Sets data-offline="ready" on the root once everything is cached. */
export async function saveForOffline(root: HTMLElement): Promise<void> {
  const book = new URL(".", location.href).href;
  const assets = [...document.querySelectorAll<HTMLElement>("script[src], link[rel=stylesheet]")]
    .map((file) => new URL(file.getAttribute("src") ?? file.getAttribute("href")!, book).href.slice(book.length));
  const prefixes = ["index.html", "playground.html", "live/playground/", "live/_framework/", ...assets];
  // Private windows and plain HTTP may not allow a service worker. The playground still works online.
  if (await askServiceWorker({ type: "cache", prefixes }).catch(() => null)) root.dataset.offline = "ready";
}
