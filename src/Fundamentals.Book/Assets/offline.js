// Serves the book where there is no network. The engine is kept as a whole, under the name of its build; pages and what they
// share are fetched anew wherever that is possible.
const { scope } = self.registration;
const engine = `${scope}live/`;
const pages = `${scope} pages`;
const build = `${scope} {build}`;
const files = {files};

const kept = async (name, request) => (await caches.open(name)).match(request, { ignoreSearch: true });

const fetched = async (name, request) => {
  // Asked for anew, since the browser may still have a file of another build.
  const response = await fetch(request, { cache: "no-cache" });
  if (response.ok) await (await caches.open(name)).put(request, response.clone());
  return response;
};

const answer = async (request) => {
  if (request.url.startsWith(engine)) return (await kept(build, request)) ?? fetched(build, request);
  try {
    return await fetched(pages, request);
  } catch (error) {
    return (await kept(pages, request.url === scope ? "index.html" : request)) ?? Promise.reject(error);
  }
};

self.addEventListener("install", () => self.skipWaiting());

self.addEventListener("activate", (event) => event.waitUntil((async () => {
  // Other books may keep something in the same browser, under their own addresses.
  const old = (await caches.keys()).filter((name) => name.startsWith(`${scope} `) && name !== build && name !== pages);
  await Promise.all(old.map((name) => caches.delete(name)));
  await self.clients.claim();
})()));

self.addEventListener("fetch", (event) => {
  const { method, url } = event.request;
  if (method === "GET" && url.startsWith(scope)) event.respondWith(answer(event.request));
});

// Keeps all pages of the book, those that were never opened, too.
self.addEventListener("message", (event) => event.waitUntil(
  Promise.allSettled(files.map((file) => fetched(pages, new Request(new URL(file, scope)))))));
