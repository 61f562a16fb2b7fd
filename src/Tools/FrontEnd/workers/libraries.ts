import { release } from "./memory";

type Bytes = Uint8Array<ArrayBuffer>;

const NEWLINE = 10;

/**
 * Downloads the engine's libraries. They are one gzip file, so that the size doesn't depend on the server's
 * compression. Its first line lists their names and lengths.
 */
export async function downloadLibraries(
  onProgress: (loaded: number, total: number) => void,
): Promise<Map<string, Bytes>> {
  const response = await fetch(new URL("libraries.pack", import.meta.url), { cache: "no-cache" });
  if (!response.ok || !response.body) throw new Error(`${response.url}: ${response.status} ${response.statusText}`);
  const total = Number(response.headers.get("Content-Length"));
  let loaded = 0;
  const counter = new TransformStream<Bytes, BufferSource>({
    transform: (chunk, next) => {
      loaded += chunk.length;
      onProgress(loaded, Math.max(loaded, total));
      next.enqueue(chunk);
    },
  });
  return unpack(response.body.pipeThrough(counter).pipeThrough(new DecompressionStream("gzip")));
}

/** Reads each file straight into a buffer of its own, so that it is never held twice. */
export async function unpack(stream: ReadableStream<Bytes>): Promise<Map<string, Bytes>> {
  const reader = stream.getReader();
  let rest: Bytes = new Uint8Array();

  async function fill(target: Bytes): Promise<Bytes> {
    for (let filled = 0; filled < target.length;) {
      if (rest.length === 0) {
        release(rest);
        const { value } = await reader.read();
        if (!value) throw new Error("libraries.pack is incomplete.");
        rest = value;
      }
      const part = rest.subarray(0, target.length - filled);
      target.set(part, filled);
      filled += part.length;
      rest = rest.subarray(part.length);
    }
    return target;
  }

  const line: number[] = [];
  while (line.at(-1) !== NEWLINE) line.push(...await fill(new Uint8Array(1)));
  const index = JSON.parse(new TextDecoder().decode(new Uint8Array(line))) as [string, number][];
  const files = new Map<string, Bytes>();
  for (const [name, length] of index) files.set(name, await fill(new Uint8Array(length)));
  // The gzip checksum and the service worker's hash are checked at the end of the stream.
  while (!(await reader.read()).done);
  return files;
}

/** A file as a response for .NET's loader. An ordinary response would make two copies of it. */
export function responseOf(name: string, bytes: Bytes): Response {
  // The browser compiles this one from the response's own body.
  if (name === "dotnet.native.wasm") return new Response(bytes, { headers: { "Content-Type": "application/wasm" } });
  return Object.assign(new Response(), { arrayBuffer: () => Promise.resolve(bytes.buffer) });
}
