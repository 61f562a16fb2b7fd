// The cache of the book's files. It is keyed by content, so editions share the files that they have in common.
import { CacheFirst } from "workbox-strategies";
import type { Manifest } from "../../contract";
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

export async function cacheFile(file: BookFile, event: ExtendableEvent): Promise<void> {
  await load(file, event).stored;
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
      const digest = await crypto.subtle.digest("SHA-256", await new Response(new Blob(chunks)).arrayBuffer());
      const hex = [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
      if (!hex.startsWith(hash)) throw new Error(`${path} belongs to another edition of the book.`);
    },
  });
  return new Response(response.body.pipeThrough(check), { headers: response.headers });
}
