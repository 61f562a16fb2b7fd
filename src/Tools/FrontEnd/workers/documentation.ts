// The libraries' doc comments, which are downloaded when the editor first shows a tooltip.
import type { HoverHelp, Queries, SignatureHelp, SymbolHelp } from "../contract";

const FORMAT_VERSION = 1;

/** The JSON in documentation.pack, which Packaging/PackDocumentation.cs writes. */
export interface DocumentationFile {
  version: number;
  /** By documentation ID, such as `M:System.Console.Clear`. */
  members: Record<string, { summary: string; parameters?: Record<string, string> }>;
}

export class Documentation {
  readonly #download: () => Promise<DocumentationFile>;
  #file: Promise<DocumentationFile> | undefined;

  constructor(download: () => Promise<DocumentationFile>) {
    this.#download = download;
  }

  /** Adds summaries to symbols. If the download fails they keep just their signatures, and the next call retries. */
  async fillIn(symbols: SymbolHelp[]): Promise<void> {
    if (symbols.every(({ documentationIds }) => documentationIds.length === 0)) return;
    const file = await (this.#file ??= this.#download()).catch(() => { this.#file = undefined; });
    if (file?.version !== FORMAT_VERSION) return;
    for (const symbol of symbols) {
      const entry = symbol.documentationIds.map((id) => file.members[id]).find(Boolean);
      symbol.summary ??= entry?.summary ?? null;
      const { parameter } = symbol;
      if (parameter && entry?.parameters && Object.hasOwn(entry.parameters, parameter.name)) {
        parameter.summary = entry.parameters[parameter.name];
      }
    }
  }
}

export async function downloadDocumentation(): Promise<DocumentationFile> {
  const response = await fetch(new URL("documentation.pack", import.meta.url));
  if (!response.ok || !response.body) throw new Error(`${response.url}: ${response.status} ${response.statusText}`);
  return await new Response(response.body.pipeThrough(new DecompressionStream("gzip"))).json() as DocumentationFile;
}

/** The symbols that the answer to a query describes. */
export function symbolsIn(name: keyof Queries, output: Queries[keyof Queries]["output"]): SymbolHelp[] {
  if (output === null) return [];
  if (name === "hover") return [(output as HoverHelp).symbol];
  return name === "signatures" ? (output as SignatureHelp).overloads : [];
}
