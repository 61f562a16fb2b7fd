// The service worker. It pins each tab to the edition that its page came from, and serves the tab and its engine from
// that edition only. A navigation gets the server's edition, or the last complete one if the server can't deliver.
import { registerRoute } from "workbox-routing";
import type { Manifest, OfflineRequest } from "../contract";
import { cacheSome, checkForEdition, currentStatus, offlineEdition, synchronize } from "./caching/editions";
import { findFile, getFile } from "./caching/files";
import { FILES_CACHE, pathOf, scope, serviceWorker, STATE_CACHE } from "./caching/scope";
import { manifests, pins, settings } from "./caching/state";

async function serve(event: FetchEvent, edition: Manifest | undefined): Promise<Response> {
  const file = findFile(edition, pathOf(event.request.url));
  if (!edition || !file) return fetch(event.request);
  // A new page or worker. If storage is full it stays unpinned, and relies on the engine's handshake.
  if (event.resultingClientId) await pins.set(event.resultingClientId, edition.id).catch(() => {});
  const response = await getFile(file, event);
  // Only fetch() can stream: a browser would start using a page or a script before its hash has been checked.
  return event.request.destination === "" ? response : new Response(await response.arrayBuffer(), response);
}

async function navigate(event: FetchEvent): Promise<Response> {
  const latest = await checkForEdition().catch(() => "none" as const);
  try {
    if (latest === "none") return await fetch(event.request);
    return await serve(event, latest === "unreachable" ? await offlineEdition() : latest);
  } catch {
    return await serve(event, await offlineEdition()).catch(async () => {
      // The server may alter pages, for example to add a script, so that they never match their hash.
      await pins.delete(event.resultingClientId);
      return fetch(event.request);
    });
  } finally {
    event.waitUntil(synchronize());
  }
}

async function serveToClient(event: FetchEvent): Promise<Response> {
  const pinned = await manifests.get(await pins.get(event.clientId));
  if (!pinned) return fetch(event.request).catch(async () => serve(event, await offlineEdition()));
  return serve(event, pinned).catch(() => {
    // If the file is gone because of an update, this tells the tab.
    event.waitUntil(checkForEdition().then(synchronize));
    return Response.error();
  });
}

async function handle(request: OfflineRequest, client: Client): Promise<void> {
  switch (request.type) {
    case "pin":
      await pins.set(client.id, request.edition);
      if (!await manifests.get(request.edition)) await checkForEdition();
      // The tab has no service worker on a first visit or after a hard reload.
      return serviceWorker.clients.claim();
    case "check":
      await checkForEdition();
      return;
    case "cache":
      return cacheSome(request.prefixes);
    case "save":
      return settings.set("savesEditions", true);
  }
}

/** Release 4e19bcd's caches can't be reused, because its worker overwrites them with every new page that it sees. */
async function replaceOldCaches(): Promise<void> {
  const isOld = (name: string): boolean => name.startsWith(`${scope} `) && name !== FILES_CACHE && name !== STATE_CACHE;
  const old = (await caches.keys()).filter(isOld);
  await Promise.all(old.map((name) => caches.delete(name)));
  if (old.length > 0) await settings.set("savesEditions", true);
}

registerRoute(
  ({ url }) => url.href.startsWith(scope),
  ({ event, request }) => (request.mode === "navigate" ? navigate : serveToClient)(event as FetchEvent));

// This script is the same for every edition, so a new version of it can take over open tabs.
serviceWorker.addEventListener("install", () => void serviceWorker.skipWaiting());
serviceWorker.addEventListener("activate", (event) => event.waitUntil(replaceOldCaches()));

serviceWorker.addEventListener("message", (event) => {
  const [port] = event.ports;
  // Pages from release 4e19bcd send a message without one.
  if (!port) return;
  event.waitUntil(handle(event.data as OfflineRequest, event.source as Client)
    .then(currentStatus)
    .then((status) => port.postMessage(status), () => port.postMessage(null))
    .then(synchronize));
});
