// Finds, downloads and deletes editions.
import type { Manifest, OfflineStatus } from "../../contract";
import { cacheFile, filesOf, keyOf, missingFiles } from "./files";
import { FILES_CACHE, serviceWorker, STATE_CACHE, urlOf } from "./scope";
import { editions, manifests, pins, settings } from "./state";

const CHECK_TIMEOUT_MS = 4000;
const PARALLEL_DOWNLOADS = 4;

/** The review, the front page that announces it, and what they load. They are small, so every reader gets them. */
const REVIEW_FILES = /^((index|review|takeaways)\.html|assets\/(\w+\.css|(settings|book|page|playground)\.js))$/;

/**
 * Asks the server for its edition. The result is "none" if it answers with something else, such as a login page or
 * another site on the same port.
 */
export async function checkForEdition(): Promise<Manifest | "none" | "unreachable"> {
  // `serve` holds requests until it has built the book, and the reader wants that build.
  const signal = location.hostname === "localhost" ? null : AbortSignal.timeout(CHECK_TIMEOUT_MS);
  let manifest: Manifest | null;
  try {
    const response = await fetch(urlOf("assets/edition.json"), { cache: "no-cache", redirect: "manual", signal });
    if (response.status >= 500) return "unreachable";
    manifest = response.ok ? await response.json() as Manifest | null : null;
  } catch (error) {
    return error instanceof SyntaxError ? "none" : "unreachable";
  }
  if (manifest?.version !== 1) return "none";
  // In this order, or deleteUnused could take the new manifest for an unused one.
  await editions.set("latest", manifest.id);
  if (!await manifests.get(manifest.id)) await manifests.set(manifest.id, manifest);
  return manifest;
}

/** The edition to use without a network: the complete one if there is one, or else whatever the reader has opened. */
export async function offlineEdition(): Promise<Manifest | undefined> {
  return manifests.get(await editions.get("saved") ?? await editions.get("latest"));
}

export async function currentStatus(): Promise<OfflineStatus> {
  return {
    latest: await editions.get("latest"),
    saved: await editions.get("saved"),
    savesEditions: await settings.get("savesEditions") ?? false,
  };
}

/** Finishes downloading the latest edition if the reader wants it, deletes unused ones, and tells the open tabs. */
export async function synchronize(): Promise<void> {
  await navigator.locks.request(STATE_CACHE, async () => {
    const { latest, savesEditions } = await currentStatus();
    const edition = await manifests.get(latest);
    // If this fails, the next page that the reader opens tries again.
    if (edition?.files["review.html"]) await cacheMatching(edition, (path) => REVIEW_FILES.test(path)).catch(() => {});
    if (savesEditions && edition && await download(edition)) await editions.set("saved", edition.id);
    await deleteUnused();
  });
  const status = await currentStatus();
  for (const tab of await serviceWorker.clients.matchAll()) tab.postMessage(status);
}

/** Downloads part of the latest edition. Fails if a file can't be stored. */
export async function cacheSome(prefixes: readonly string[]): Promise<void> {
  await checkForEdition();
  const edition = await manifests.get(await editions.get("latest"));
  if (!edition) throw new Error("The server has no edition of the book.");
  await cacheMatching(edition, (path) => prefixes.some((start) => path.startsWith(start)));
}

async function cacheMatching(edition: Manifest, isWanted: (path: string) => boolean): Promise<void> {
  await Promise.all((await missingFiles(edition)).filter(({ path }) => isWanted(path)).map(cacheFile));
}

/** Returns whether the edition is complete. If not, the next attempt continues with the files that are missing. */
async function download(edition: Manifest): Promise<boolean> {
  // The engine and the scripts come first, because an open tab may need them at any moment.
  const isPage = (path: string): number => Number(path.endsWith(".html"));
  const queue = (await missingFiles(edition)).sort((a, b) => isPage(a.path) - isPage(b.path));
  await Promise.allSettled(Array.from({ length: PARALLEL_DOWNLOADS }, async () => {
    for (let file; (file = queue.shift());) await cacheFile(file);
  }));
  return (await missingFiles(edition)).length === 0;
}

async function deleteUnused(): Promise<void> {
  // Listed first, so that anything a tab adds in the meantime is left alone.
  const cache = await caches.open(FILES_CACHE);
  const [cached, known] = [await cache.keys(), await manifests.keys()];

  const used = new Set([await editions.get("saved"), await editions.get("latest")]);
  for (const client of await pins.keys()) {
    if (await serviceWorker.clients.get(client)) used.add(await pins.get(client));
    else await pins.delete(client);
  }
  const kept = await Promise.all([...used].map((id) => manifests.get(id)));
  const needed = new Set(kept.flatMap((edition) => edition ? filesOf(edition).map(keyOf) : []));
  await Promise.all(cached.filter(({ url }) => !needed.has(url)).map((request) => cache.delete(request)));
  await Promise.all(known.filter((id) => !used.has(id)).map((id) => manifests.delete(id)));
}
