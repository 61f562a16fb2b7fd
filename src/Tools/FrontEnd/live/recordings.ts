// Answers the likely moves of an unedited game without the engine. MoveRecorder.cs has played them.
import { type AttackRequest, OUTCOME_ONLY, type Positions } from "../shared/controls/state";
import type { LiveCell } from "./cell";
import type { Notebook } from "./notebook";

/** One game's file, which is this as JSON, compressed with gzip. */
export interface Recording {
  version: 1;
  /** Pieces of HTML. A picture's SVG stands between the characters 2 and 3, in place of its base64. */
  pieces: string[];
  /** The pieces of each move's `<control-panel>`, by `keyOf`. */
  moves: Record<string, number[]>;
}

const [PICTURE_START, PICTURE_END] = ["\u0002", "\u0003"];

/** The same as in LikelyMoves.cs. A request for a verdict gets a key that no recording has. */
export function keyOf(positions: Positions): string {
  if (positions.attack !== undefined) {
    const { picks, wantsAnswer } = JSON.parse(positions.attack) as AttackRequest;
    return [...picks, ...wantsAnswer ? ["answer"] : []].join("\n");
  }
  const inputs = Object.entries(positions).filter(([name]) => !(name in OUTCOME_ONLY));
  return inputs.map(([name, label]) => `${name}=${label}`).sort().join("\n");
}

export function resultOf({ pieces, moves }: Recording, key: string): string | undefined {
  if (!Object.hasOwn(moves, key)) return undefined;
  const [start, ...pictures] = moves[key]!.map((piece) => pieces[piece]).join("").split(PICTURE_START);
  const encoded = pictures.map((picture) => {
    const [svg, rest] = picture.split(PICTURE_END);
    return toBase64(svg!) + rest;
  });
  return start + encoded.join("");
}

const toBase64 = (text: string): string =>
  btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(""));

async function download(address: string): Promise<Recording> {
  const script = await import(new URL(address, location.href).href) as { default: string };
  const bytes = Uint8Array.from(atob(script.default), (character) => character.charCodeAt(0));
  const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return await new Response(json).json() as Recording;
}

export class Recordings {
  readonly #loaded = new Map<LiveCell, Promise<Recording | undefined>>();

  constructor(private readonly notebook: Notebook) {}

  /** Starts to download a cell's recording, if it has one. Without it, the engine answers. */
  load(cell: LiveCell): Promise<Recording | undefined> {
    const address = this.notebook.data.recordings?.[cell.key];
    if (address && !this.#loaded.has(cell)) this.#loaded.set(cell, download(address).catch(() => undefined));
    return this.#loaded.get(cell) ?? Promise.resolve(undefined);
  }

  /** Resolves to a move's `<control-panel>` as HTML, if that move is recorded and nothing behind it has changed. */
  async find(cell: LiveCell, read: () => Positions): Promise<string | undefined> {
    const applies = (): boolean => this.notebook.hasOriginalCode(cell) && !this.notebook.isStale(cell);
    const recording = applies() ? await this.load(cell) : undefined;
    return recording?.version === 1 && applies() ? resultOf(recording, keyOf(read())) : undefined;
  }
}
