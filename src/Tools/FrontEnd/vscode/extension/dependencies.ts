// What is known about a notebook's cells: what each one needs, and which code its output came from.
// A run in this editor is the best evidence. For a cell that hasn't had one, the baseline answers.
import type * as vscode from "vscode";
import type { CellSymbols } from "../../contract";
import { buildGraph, type CellNode } from "../../shared/graph";
import { Redraws } from "../../shared/redraws";
import type { PublishedCell } from "../contract";
import { AnalyzedCode, type SavedSymbols, type Source } from "./analyzed-code";
import { type Baseline, baselineOf } from "./baseline";
import { codeCells, keyOf, textOf } from "./cells";

export interface Node extends CellNode {
  cell: vscode.NotebookCell;
  code: string;
}

export interface OpenedCell extends Source {
  hasRun: boolean;
}

/** What VS Code keeps for a saved notebook. It's only a cache, so another version is ignored. */
export interface Remembered {
  version: 1;
  symbols: SavedSymbols;
  mutations: [signature: string, readonly string[]][];
  shown: [key: string, signature: string][];
}

export class Dependencies {
  readonly redraws = new Redraws();
  readonly #code: AnalyzedCode;
  /** The keys of the cells that a run mutated, by that run's signature. */
  readonly #mutations: Map<string, readonly string[]>;
  /** The signature that each output was computed with, by its cell's key. */
  readonly #outputs: Map<string, string>;
  /** The cells as they were when the notebook opened. */
  readonly #opened: OpenedCell[];
  /** Undefined until the published cells and the opened ones have been analyzed. */
  #baseline: Baseline | undefined;

  constructor(
    private readonly notebook: vscode.NotebookDocument,
    private readonly published: PublishedCell[],
    remembered?: Remembered,
    opened?: OpenedCell[],
  ) {
    const usable = remembered?.version === 1 ? remembered : undefined;
    this.#code = new AnalyzedCode(usable?.symbols);
    this.#mutations = new Map(usable?.mutations);
    this.#outputs = new Map(usable?.shown);
    this.#opened = opened ?? this.#cells.map(({ cell, key, code }) => ({ key, code, hasRun: hasRun(cell) }));
    if (this.#code.covers(this.#initialCells)) this.#baseline = this.#createBaseline();
  }

  /** One node per code cell, or undefined while some code hasn't been analyzed. */
  get graph(): Node[] | undefined {
    const cells = this.#cells;
    if (!this.#baseline || !this.#code.covers(cells)) return undefined;
    const nodes = buildGraph(this.#code.describe(cells), (_, signature) => this.mutationsOf({ signature }));
    return nodes.map((node) => Object.assign(node, cells[node.index]!));
  }

  /** Has the engine analyze the code that is new, including edits made while it's working. */
  async analyze(ask: (code: string) => Promise<CellSymbols>): Promise<Node[]> {
    do {
      await this.#code.add([...this.#initialCells, ...this.#cells], ask);
    } while (!this.#code.covers(this.#cells));
    this.#baseline ??= this.#createBaseline();
    return this.graph!;
  }

  /** Whether the cell has exactly the code that the course published. */
  isPublished({ key, code }: Source): boolean {
    return this.published.some((cell) => cell.key === key && cell.code === code);
  }

  /** Whether the cell or one that it depends on differs from the course's. */
  isEdited(key: string): boolean {
    const signature = this.graph?.find((node) => node.key === key)?.signature;
    return signature === undefined || !this.#baseline!.published.has(signature);
  }

  mutationsOf({ signature }: Pick<CellNode, "signature">): readonly string[] | undefined {
    return this.#mutations.get(signature) ?? this.#baseline?.mutations.get(signature);
  }

  recordMutations(node: CellNode, mutated: readonly string[]): void {
    this.#mutations.set(node.signature, mutated);
  }

  /** Whether the course's version of a cell changes no other cell's variables. */
  wasPublishedWithoutMutations({ key }: CellNode): boolean {
    return this.published.find((cell) => cell.key === key)?.mutates?.length === 0;
  }

  recordOutput(node: CellNode): void {
    this.#outputs.set(node.key, node.signature);
  }

  /** Whether running the cell now could give a different result from the one that it shows. */
  isStale({ cell, key, signature }: Node): boolean {
    const shown = this.#outputs.get(key) ?? this.#baseline?.outputs.get(key);
    return cell.outputs.length > 0 && shown !== undefined && shown !== signature;
  }

  remember(): Remembered {
    const { graph } = this;
    const signatures = new Set(graph?.map(({ signature }) => signature));
    // A save can come before the last edit's analysis. A result whose runs were forgotten would look out of date.
    const isNeeded = (signature: string): boolean => !graph || signatures.has(signature);
    // The next baseline starts from the edited file, so it couldn't tell that an output is older than an edit.
    const outputs = new Map([...this.#baseline?.outputs ?? [], ...this.#outputs]);
    return {
      version: 1,
      symbols: this.#code.save([...this.published, ...this.#cells]),
      mutations: [...this.#mutations].filter(([signature]) => isNeeded(signature)),
      shown: [...outputs],
    };
  }

  get #cells(): (Source & { cell: vscode.NotebookCell })[] {
    return codeCells(this.notebook).map((cell) => ({ cell, key: keyOf(cell), code: textOf(cell) }));
  }

  get #initialCells(): Source[] {
    return [...this.published, ...this.#opened];
  }

  /** Also lets the code that came with the notebook redraw. */
  #createBaseline(): Baseline {
    for (const cell of this.#code.describe(this.#initialCells)) this.redraws.approve(cell);
    return baselineOf(this.#code.describe(this.published), this.#code.describe(this.#opened), this.#mutations);
  }
}

const hasRun = (cell: vscode.NotebookCell): boolean => Boolean(cell.executionSummary?.executionOrder);
