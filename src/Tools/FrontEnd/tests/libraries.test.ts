import assert from "node:assert/strict";
import { test } from "node:test";
import { unpack } from "../workers/libraries";

const pack = new TextEncoder().encode('[["a.wasm",3],["empty",0],["b.wasm",5]]\nab\ndefgh');

function inChunks(bytes: Uint8Array, size: number): ReadableStream<Uint8Array<ArrayBuffer>> {
  return new ReadableStream({
    start(stream) {
      for (let start = 0; start < bytes.length; start += size) stream.enqueue(bytes.slice(start, start + size));
      stream.close();
    },
  });
}

test("a pack gives the same files however it is split into chunks", async () => {
  for (let size = 1; size <= pack.length; size++) {
    const files = [...await unpack(inChunks(pack, size))].map(([name, file]) => [name, new TextDecoder().decode(file)]);
    assert.deepEqual(files, [["a.wasm", "ab\n"], ["empty", ""], ["b.wasm", "defgh"]]);
  }
});

test("a truncated pack is refused", async () => {
  for (const length of [0, 10, pack.length - 1]) {
    await assert.rejects(unpack(inChunks(pack.subarray(0, length), 4)), /incomplete/);
  }
});
