export const serviceWorker = self as unknown as ServiceWorkerGlobalScope;

/** The book's URL, with a trailing slash. */
export const { scope } = serviceWorker.registration;

// Books on one origin share their caches, so each name starts with the scope.
export const FILES_CACHE = `${scope} v2 files`;
export const STATE_CACHE = `${scope} v2 state`;

export const urlOf = (path: string): string => scope + path.split("/").map(encodeURIComponent).join("/");

/** The path within the book of the file that a URL in its scope refers to. */
export function pathOf(url: string): string {
  const { origin, pathname } = new URL(url);
  const path = (origin + pathname.replace(/\/$/, "/index.html")).slice(scope.length);
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
