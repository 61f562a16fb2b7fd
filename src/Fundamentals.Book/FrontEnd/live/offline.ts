/** Registers the service worker. It caches only what is downloaded after it has taken control. */
export async function prepareOffline(): Promise<void> {
  const { serviceWorker } = navigator;
  if (!serviceWorker || serviceWorker.controller) return;
  const controlled = new Promise((resolve) => serviceWorker.addEventListener("controllerchange", resolve));
  try {
    await serviceWorker.register(new URL("../offline.js", import.meta.url));
    await Promise.race([controlled, new Promise((resolve) => setTimeout(resolve, 2000))]);
  } catch {
    // Private windows may not allow one. The book still works online.
  }
}

/** Caches the rest of the book. Call it once the engine is ready, so that the downloads don't compete. */
export function cacheBook(): void {
  navigator.serviceWorker?.controller?.postMessage("keep");
}
