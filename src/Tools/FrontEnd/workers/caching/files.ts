// The cache of the book's files. It is keyed by content, so editions share the files that they have in common.
import { CacheFirst } from "workbox-strategies";
import type { Manifest } from "../../contract";
import { release } from "../memory";
import { FILES_CACHE, urlOf } from "./scope";

export interface BookFile {
  path: string;
  hash: string;
}

interface Load {
  /** Never read, only cloned. */
  response: Promise<Response>;
  stored: Promise<unknown>;
}

/** A request joins a download that is in progress, as when the reader presses Stop and Run while the engine loads. */
const loads = new Map<string, Load>();

export const keyOf = ({ path, hash }: BookFile): string => `${urlOf(path)}?sha256=${hash}`;

export const filesOf = ({ files }: Manifest): BookFile[] =>
  Object.entries(files).map(([path, hash]) => ({ path, hash }));

export function findFile(edition: Manifest | undefined, path: string): BookFile | undefined {
  return edition && Object.hasOwn(edition.files, path) ? { path, hash: edition.files[path]! } : undefined;
}

/** Gets a file from the cache or the network. If the server has other content by now, reading the body fails. */
export async function getFile(file: BookFile, event: ExtendableEvent): Promise<Response> {
  return (await load(file, event).response).clone();
}

/** The files of an edition that aren't cached. */
export async function missingFiles(edition: Manifest): Promise<BookFile[]> {
  const cached = new Set((await (await caches.open(FILES_CACHE)).keys()).map(({ url }) => url));
  return filesOf(edition).filter((file) => !cached.has(keyOf(file)));
}

/** Caches a file that nobody is waiting for. The browser checks its hash, so it never enters the worker's memory. */
export async function cacheFile(file: BookFile): Promise<void> {
  const key = keyOf(file);
  await loads.get(key)?.stored;
  const cache = await caches.open(FILES_CACHE);
  if ((await cache.keys(key, { ignoreVary: true })).length > 0) return;
  const digest = String.fromCharCode(...file.hash.match(/../g)!.map((byte) => parseInt(byte, 16)));
  await cache.put(key, await fetch(urlOf(file.path), { cache: "no-cache", integrity: `sha256-${btoa(digest)}` }));
}

function load(file: BookFile, event: ExtendableEvent): Load {
  const key = keyOf(file);
  const running = loads.get(key);
  if (running) return running;

  const strategy = new CacheFirst({
    cacheName: FILES_CACHE,
    matchOptions: { ignoreVary: true },
    plugins: [{
      cacheKeyWillBeUsed: () => Promise.resolve(key),
      fetchDidSucceed: ({ response }) => Promise.resolve(verified(response, file)),
    }],
  });
  // The browser's own cache may hold the file from another edition.
  const [response, done] = strategy.handleAll({ event, request: new Request(urlOf(file.path), { cache: "no-cache" }) });
  const started = { response, stored: Promise.all([response, done]).finally(() => loads.delete(key)) };
  // A full cache doesn't matter to a caller that only wants the response.
  started.stored.catch(() => {});
  loads.set(key, started);
  return started;
}

// The `integrity` option of fetch would hold back the body until it is complete, and the engine reports its progress.
function verified(response: Response, { path, hash }: BookFile): Response {
  if (!response.ok || !response.body) throw new Error(`${path}: ${response.status} ${response.statusText}`);
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const check = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array>({
    transform(chunk, next) {
      chunks.push(chunk.slice());
      next.enqueue(chunk);
    },
    async flush() {
      if (await sha256(chunks) !== hash) throw new Error(`${path} belongs to another edition of the book.`);
    },
  });
  return new Response(response.body.pipeThrough(check), { headers: response.headers });
}

/** Hashes the chunks and frees them. The service worker shares a process, and so a memory budget, with the page. */
async function sha256(chunks: Uint8Array<ArrayBuffer>[]): Promise<string> {
  const whole = new Uint8Array(chunks.reduce((length, chunk) => length + chunk.length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    whole.set(chunk, offset);
    offset += chunk.length;
    release(chunk);
  }
  const digest = await crypto.subtle.digest("SHA-256", whole);
  release(whole);
  return [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}
