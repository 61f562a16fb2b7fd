// Shared code in a URL fragment: "#share=", the version, a dot, and zlib-compressed JSON in base64url.
import { cellKey, code, position, type Position } from "./model";
import { list, object, optional, parseJson, text } from "./shape";

export const LINK_PREFIX = "#share=";
const VERSION = 1;
export const MAX_LINK_LENGTH = 16_000;
export const MAX_CONTENT_BYTES = 200_000;
const MAX_CELLS = 100;

export interface SharedCell {
  key: string;
  code: string;
  /** The hash of the book's cell that the sender edited. */
  base: string;
  /** Present if the sender added the cell. */
  position?: Position;
}

/** The link can't be made or opened. The message is for the reader. */
export class LinkError extends Error {}

const content = object<{ cells: SharedCell[] }>({
  cells: list(object<SharedCell>({ key: cellKey, code, base: text, position: optional(position) })),
});

/** Makes the fragment. The last cell is the one being shared, and the others are edited cells that it needs. */
export async function encodeLink(cells: readonly SharedCell[]): Promise<string> {
  const json = new Blob([JSON.stringify({ cells })]);
  const compressed = await new Response(json.stream().pipeThrough(new CompressionStream("deflate"))).arrayBuffer();
  const base64 = btoa(Array.from(new Uint8Array(compressed), (byte) => String.fromCharCode(byte)).join(""));
  const fragment = `${LINK_PREFIX}${VERSION}.${base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
  if (fragment.length > MAX_LINK_LENGTH || json.size > MAX_CONTENT_BYTES || cells.length > MAX_CELLS) {
    throw new LinkError("This code is too long for a link. Choose “Your work”, then “Download as a notebook”.");
  }
  return fragment;
}

export async function decodeLink(fragment: string): Promise<SharedCell[]> {
  if (fragment.length > MAX_LINK_LENGTH) throw tooLarge();
  const [, version, data = ""] = /^(\d+)\.(.*)$/.exec(fragment.slice(LINK_PREFIX.length)) ?? [];
  if (Number(version) > VERSION) {
    throw new LinkError("This link comes from a newer edition. Update the book, then open the link again.");
  }
  const cells = Number(version) === VERSION ? await readCells(data) : [];
  if (cells.length > MAX_CELLS) throw tooLarge();
  if (cells.length === 0 || new Set(cells.map(({ key }) => key)).size < cells.length) {
    throw new LinkError("This link is damaged or incomplete. Copy the whole link, or ask the sender for a new one.");
  }
  return cells;
}

/** Returns no cells if the data is damaged. */
async function readCells(data: string): Promise<SharedCell[]> {
  try {
    const bytes = Uint8Array.from(atob(data.replaceAll("-", "+").replaceAll("_", "/")), (char) => char.charCodeAt(0));
    return parseJson(await inflate(bytes), content).cells;
  } catch (error) {
    if (error instanceof LinkError) throw error;
    return [];
  }
}

// A short link can expand a thousandfold, so this stops at the limit instead of measuring the result.
function inflate(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  let size = 0;
  let overflow: LinkError | undefined;
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, controller) {
      size += chunk.length;
      if (size > MAX_CONTENT_BYTES) controller.error(overflow = tooLarge());
      else controller.enqueue(chunk);
    },
  });
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")).pipeThrough(limit);
  // Chromium replaces the stream's error with one of its own.
  return new Response(stream).text().catch((error: Error) => Promise.reject(overflow ?? error));
}

function tooLarge(): LinkError {
  return new LinkError("This link is too large to open. Ask the sender for the notebook instead.");
}
