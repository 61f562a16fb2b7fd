// What is known about a notebook's cells: what each one needs, and which code its output came from.
import type * as vscode from "vscode";
import type { CellSymbols } from "../../contract";
import { buildGraph, type CellNode } from "../../shared/graph";
import { hash } from "../../shared/hash";
import { Redraws } from "../../shared/redraws";
import type { PublishedCell } from "../contract";
import { codeCells, keyOf, textOf } from "./cells";

export interface Node extends CellNode {
  cell: vscode.NotebookCell;
  code: string;
}

/** What VS Code keeps for a saved notebook. It's only a cache, so another version is ignored. */
export interface Remembered {
  version: 1;
  symbols: [hash: string, CellSymbols][];
  mutations: [signature: string, readonly string[]][];
  shown: [key: string, signature: string][];
}

type Source = Pick<PublishedCell, "key" | "code"> & Partial<PublishedCell>;

export class Dependencies {
  readonly redraws = new Redraws();
  readonly #symbols: Map<string, CellSymbols>;
  readonly #mutations: Map<string, readonly string[]>;
  /** The signature that each cell's output was computed with. */
  readonly #shown: Map<string, string>;
  readonly #hashes = new Map<string, string>();
  readonly #opened: Source[];
  /** The cells whose outputs came from a run here, and not with the course. */
  readonly #hadRun: Set<string>;
  #hasBaseline = false;

  constructor(
    private readonly notebook: vscode.NotebookDocument, private readonly published: Source[], remembered?: Remembered) {
    const usable = remembered?.version === 1 ? remembered : undefined;
    this.#symbols = new Map(usable?.symbols);
    this.#mutations = new Map(usable?.mutations);
    this.#shown = new Map(usable?.shown);
    this.#opened = this.#sources;
    this.#hadRun = new Set(codeCells(notebook).filter((cell) => cell.executionSummary?.executionOrder).map(keyOf));
  }

  /** One node per code cell, or undefined while some code hasn't been analyzed. */
  get graph(): Node[] | undefined {
    const sources = this.#sources;
    if (this.#unknown(sources).length > 0) return undefined;
    if (!this.#hasBaseline) this.#addBaseline();
    return this.#build(sources).map((node, index) => Object.assign(node, sources[index]!));
  }

  /** Has the engine analyze the code that is new, including edits made while it's working. */
  async analyze(ask: (code: string) => Promise<CellSymbols>): Promise<Node[]> {
    for (let unknown; (unknown = this.#unknown(this.#sources)).length > 0;) {
      await Promise.all(unknown.map(async (code) => this.#symbols.set(this.#hash(code), await ask(code))));
    }
    return this.graph!;
  }

  mutationsOf(node: CellNode): readonly string[] | undefined {
    return this.#mutations.get(node.signature);
  }

  recordMutations(node: CellNode, mutated: readonly string[]): void {
    this.#mutations.set(node.signature, mutated);
  }

  recordOutput(node: CellNode): void {
    this.#shown.set(node.key, node.signature);
  }

  /** Whether running the cell now could give a different result from the one that it shows. */
  isStale(node: Node): boolean {
    return node.cell.outputs.length > 0 && (this.#shown.get(node.key) ?? node.signature) !== node.signature;
  }

  remember(): Remembered {
    const hashes = new Set([...this.published, ...this.#sources].map(({ code }) => this.#hash(code)));
    const signatures = new Set(this.graph?.map(({ signature }) => signature));
    return {
      version: 1,
      symbols: [...this.#symbols].filter(([each]) => hashes.has(each)),
      mutations: [...this.#mutations].filter(([each]) => signatures.has(each)),
      shown: [...this.#shown],
    };
  }

  get #sources(): (Source & { cell: vscode.NotebookCell })[] {
    return codeCells(this.notebook).map((cell) => ({ cell, key: keyOf(cell), code: textOf(cell) }));
  }

  #unknown(sources: Source[]): string[] {
    const all = [...sources, ...this.#hasBaseline ? [] : [...this.published, ...this.#opened]];
    return [...new Set(all.map(({ code }) => code))].filter((code) => !this.#symbols.has(this.#hash(code)));
  }

  // A picture that came with the course is from the published code. Other outputs are assumed to fit the file.
  #addBaseline(): void {
    this.#hasBaseline = true;
    const recorded = new Map(this.published.map(({ key, mutates }) => [key, mutates ?? undefined]));
    const published = buildGraph(this.#describe(this.published), ({ key }) => recorded.get(key));
    for (const cell of this.#describe([...this.published, ...this.#opened])) this.redraws.approve(cell);
    for (const { key, signature } of published) {
      if (recorded.get(key)) this.#mutations.set(signature, recorded.get(key)!);
    }
    for (const { key, signature } of [...published.filter(({ key }) => !this.#hadRun.has(key)), ...this.#build(this.#opened)]) {
      if (!this.#shown.has(key)) this.#shown.set(key, signature);
    }
  }

  #build(sources: Source[]): CellNode[] {
    return buildGraph(this.#describe(sources), (_, signature) => this.#mutations.get(signature));
  }

  #describe(sources: Source[]): { key: string; hash: string; symbols: CellSymbols }[] {
    return sources.map(({ key, code }) => ({ key, hash: this.#hash(code), symbols: this.#symbols.get(this.#hash(code))! }));
  }

  #hash(code: string): string {
    if (!this.#hashes.has(code)) this.#hashes.set(code, hash(code));
    return this.#hashes.get(code)!;
  }
}
