// The engine's analysis of each piece of code, which is requested only once.
import type { CellSymbols } from "../../contract";
import type { SourceCell } from "../../shared/graph";
import { hash } from "../../shared/hash";

export interface Source {
  key: string;
  code: string;
}

export type SavedSymbols = [hash: string, CellSymbols][];

export class AnalyzedCode {
  readonly #symbolsByHash: Map<string, CellSymbols>;
  /** Every graph hashes all of a notebook's cells, so the hashes are cached. */
  readonly #hashesByCode = new Map<string, string>();

  constructor(saved: SavedSymbols = []) {
    this.#symbolsByHash = new Map(saved);
  }

  covers(cells: readonly Source[]): boolean {
    return cells.every(({ code }) => this.#has(code));
  }

  /** Has the engine analyze the cells whose code is new. */
  async add(cells: readonly Source[], analyze: (code: string) => Promise<CellSymbols>): Promise<void> {
    const newCode = new Set(cells.map(({ code }) => code).filter((code) => !this.#has(code)));
    await Promise.all([...newCode].map(async (code) => {
      this.#symbolsByHash.set(this.#hashOf(code), await analyze(code));
    }));
  }

  /** Attaches the symbols to cells that it covers. */
  describe<Cell extends Source>(cells: readonly Cell[]): (Cell & SourceCell)[] {
    return cells.map((cell) => {
      const codeHash = this.#hashOf(cell.code);
      return { ...cell, hash: codeHash, symbols: this.#symbolsByHash.get(codeHash)! };
    });
  }

  /** Lists only these cells' symbols, so that earlier edits don't pile up in storage. */
  save(cells: readonly Source[]): SavedSymbols {
    const hashes = new Set(cells.map(({ code }) => this.#hashOf(code)));
    return [...this.#symbolsByHash].filter(([codeHash]) => hashes.has(codeHash));
  }

  #has(code: string): boolean {
    return this.#symbolsByHash.has(this.#hashOf(code));
  }

  #hashOf(code: string): string {
    if (!this.#hashesByCode.has(code)) this.#hashesByCode.set(code, hash(code));
    return this.#hashesByCode.get(code)!;
  }
}
