type Bytes = Uint8Array<ArrayBuffer>;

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
  const stream = response.body.pipeThrough(counter).pipeThrough(new DecompressionStream("gzip"));
  return unpack(new Uint8Array(await new Response(stream).arrayBuffer()));
}

function unpack(pack: Bytes): Map<string, Bytes> {
  let start = pack.indexOf("\n".charCodeAt(0)) + 1;
  const index = JSON.parse(new TextDecoder().decode(pack.subarray(0, start))) as [string, number][];
  const files = new Map<string, Bytes>();
  for (const [name, length] of index) {
    files.set(name, pack.subarray(start, start + length));
    start += length;
  }
  return files;
}
