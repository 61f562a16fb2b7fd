// The page's cells, what is known about them, and the events that the page's features listen to.
import type { CellSymbols, PageData, RunResult } from "../contract";
import { element, required } from "../dom";
import { LiveCell } from "./cell";
import type { Engine } from "./engine";
import type { NotebookFile } from "../saved-work/data/download";
import { readJson } from "../saved-work/ui";
import { buildGraph, type CellNode } from "../shared/graph";

/** Identifies what an output was computed from. It is plain JSON, so it can be saved with the output. */
export interface Provenance {
  signature: string;
  hash: string;
  symbols: CellSymbols;
  mutates: string[];
}

export interface NotebookEvents {
  /** A cell's code changed, by typing or otherwise. */
  edit: [cell: LiveCell];
  add: [cell: LiveCell];
  remove: [cell: LiveCell];
  /** A cell has run, on request or as a dependency. `html` holds its outputs as the engine sent them. */
  result: [cell: LiveCell, result: RunResult & { html: string[]; provenance: Provenance }];
  /** The engine has analyzed a cell's edited code. */
  analysis: [];
  /** Something happened that can make an output stale or current. */
  change: [];
}

const NO_SYMBOLS: CellSymbols = {
  declares: [], uses: [], usings: [], isGlobal: false, usesEverything: false, hasSideEffects: false,
};

export class Notebook {
  readonly #cells: LiveCell[];
  readonly #events = new EventTarget();
  /** By the hash of the code. */
  readonly #symbols = new Map<string, CellSymbols>([["", NO_SYMBOLS]]);
  /** By signature. */
  readonly #mutations = new Map<string, readonly string[]>();
  /** The signature that each cell's visible output was computed with. */
  readonly #shown = new Map<LiveCell, string>();
  readonly #originalSignatures = new Set<string>();
  readonly #originalSignatureOf: ReadonlyMap<LiveCell, string>;
  /** The symbols of a cell's last analyzed code, which stand in until the engine has analyzed the current code. */
  readonly #lastSymbols = new Map<LiveCell, CellSymbols>();
  readonly #tags = new Map(readJson<NotebookFile>("notebook")!.cells.map(({ id, metadata }) => [id, metadata.tags]));
  #graph: CellNode[] | undefined;
  #added = 0;

  constructor(readonly data: PageData, readonly engine: Engine) {
    this.#cells = [...document.querySelectorAll<HTMLElement>(".cell[data-key]")]
      .map((root) => new LiveCell(root, data.cells.find(({ key }) => key === root.dataset.key)));
    for (const { hash, symbols } of data.cells) this.#symbols.set(hash, symbols);

    const recorded = new Map(data.cells.map(({ key, mutates }) => [key, mutates]));
    for (const { key, signature, index } of buildGraph(data.cells, (cell) => recorded.get(cell.key))) {
      const mutates = recorded.get(key);
      if (mutates) this.#mutations.set(signature, mutates);
      this.#shown.set(this.#cells[index]!, signature);
      this.#originalSignatures.add(signature);
    }
    this.#originalSignatureOf = new Map(this.#shown);
  }

  /** In page order. */
  get cells(): readonly LiveCell[] {
    return this.#cells;
  }

  /** One node per cell. Call `analyze` first if it has to be exact. */
  get graph(): readonly CellNode[] {
    return this.#graph ??= buildGraph(
      this.#cells.map((cell) => ({ key: cell.key, hash: cell.hash, symbols: this.#symbolsOf(cell) })),
      (_, signature) => this.#mutations.get(signature));
  }

  on<Name extends keyof NotebookEvents>(name: Name, listener: (...args: NotebookEvents[Name]) => void): void {
    this.#events.addEventListener(name, (event) => listener(...(event as CustomEvent<NotebookEvents[Name]>).detail));
  }

  /** Calls `setUp` for every cell, including those added later. */
  forEachCell(setUp: (cell: LiveCell) => void): void {
    this.#cells.forEach((cell) => setUp(cell));
    this.on("add", setUp);
  }

  nodeOf(cell: LiveCell): CellNode {
    return this.graph[this.#cells.indexOf(cell)]!;
  }

  tagsOf(cell: LiveCell): readonly string[] {
    return this.#tags.get(cell.key) ?? [];
  }

  setCode(cell: LiveCell, code: string): void {
    if (code === cell.code) return;
    cell.code = code;
    this.#emit("edit", cell);
    this.#changed();
  }

  /** Adds an empty cell after an element of the page. */
  insertAfter(previous: Element, key: string): LiveCell {
    const name = `Your cell ${++this.#added}`;
    const root = element("div", { className: "cell added", id: `added-${this.#added}`, role: "group", ariaLabel: name },
      element("div", { className: "code" }, element("pre", {}, element("code"))),
      element("div", { className: "tools" }));
    root.dataset.key = key;
    previous.after(root);
    const cell = new LiveCell(root, undefined);
    const next = this.#cells.findIndex((other) =>
      root.compareDocumentPosition(other.root) & Node.DOCUMENT_POSITION_FOLLOWING);
    this.#cells.splice(next < 0 ? this.#cells.length : next, 0, cell);
    this.#graph = undefined;
    this.#emit("add", cell);
    this.#changed();
    return cell;
  }

  remove(cell: LiveCell): void {
    this.#cells.splice(this.#cells.indexOf(cell), 1);
    this.#graph = undefined;
    cell.root.remove();
    this.#emit("remove", cell);
    this.#changed();
  }

  /** Has the engine analyze every edited cell, including edits made while it is working. */
  async analyze(): Promise<void> {
    for (let cell; (cell = this.#cells.find(({ hash }) => !this.#symbols.has(hash)));) {
      const { hash, code } = cell;
      this.#symbols.set(hash, await this.engine.query("analyze", { code }));
      this.#changed();
      this.#emit("analysis");
    }
  }

  /** The keys of the cells that a node is known to mutate, if it has been seen to run. */
  mutationsOf(node: CellNode): readonly string[] | undefined {
    return this.#mutations.get(node.signature);
  }

  recordResult(cell: LiveCell, node: CellNode, mutates: readonly string[], result: RunResult, html: string[]): void {
    const provenance = { signature: node.signature, hash: node.hash, symbols: node.symbols, mutates: [...mutates] };
    this.#remember(cell, provenance);
    this.#emit("result", cell, { ...result, html, provenance });
  }

  /** Shows outputs that were saved on an earlier visit. They are marked as stale if their inputs have changed. */
  restoreResult(cell: LiveCell, html: readonly string[], provenance: Provenance): void {
    const template = element("template", { innerHTML: html.join("") });
    cell.outputs.replaceChildren(template.content);
    void window.book.adopt(cell.outputs);
    this.#remember(cell, provenance);
  }

  /** Shows the book's outputs again. */
  restoreOriginal(cell: LiveCell): void {
    const signature = this.#originalSignatureOf.get(cell);
    this.replaceResult(cell, element("template", { innerHTML: cell.originalOutputs }).content);
    if (signature) this.#shown.set(cell, signature);
  }

  /** Replaces a cell's outputs with content that doesn't come from a run, and so is never stale. */
  replaceResult(cell: LiveCell, content: Node): void {
    cell.outputs.replaceChildren(content);
    void window.book.adopt(cell.outputs);
    this.#shown.delete(cell);
    this.#changed();
  }

  /**
   * What the engine has found out about a cell and those above it, beyond what the page comes with. It includes cells
   * that this one doesn't need, because that is known only from their symbols and from what they were seen to mutate.
   */
  findingsUpTo(cell: LiveCell): Provenance[] {
    return this.graph.slice(0, this.#cells.indexOf(cell) + 1).flatMap(({ index, signature, hash, symbols }) => {
      const { data, isEdited } = this.#cells[index]!;
      const isInPage = !isEdited && data?.mutates && this.#originalSignatures.has(signature);
      if (isInPage || !this.#symbols.has(hash)) return [];
      const mutates = this.#mutations.get(signature);
      if (mutates) return [{ signature, hash, symbols, mutates: [...mutates] }];
      // An edit that hasn't run has only its symbols.
      return isEdited ? [{ signature: "", hash, symbols, mutates: [] }] : [];
    });
  }

  /** Takes in what an earlier visit found out about a cell's code, so that the graph is exact without the engine. */
  learn({ signature, hash, symbols, mutates }: Provenance): void {
    if (this.#symbols.has(hash) && this.#mutations.has(signature)) return;
    if (!this.#symbols.has(hash)) this.#symbols.set(hash, symbols);
    if (!this.#mutations.has(signature)) this.#mutations.set(signature, mutates);
    this.#changed();
  }

  /** Marks a cell's output as incomplete, because its run was interrupted. */
  discardResult(cell: LiveCell): void {
    this.#shown.set(cell, "");
    this.#changed();
  }

  /** Whether running the cell now could give a different result from the one on the page. */
  isStale(cell: LiveCell): boolean {
    return this.#shown.has(cell) && this.#shown.get(cell) !== this.nodeOf(cell).signature;
  }

  /** Whether the cell and all that it depends on are as in the book. */
  hasOriginalCode(cell: LiveCell): boolean {
    return this.#originalSignatures.has(this.nodeOf(cell).signature);
  }

  /**
   * Lists the reader's changes to a game's design. Another round's edit doesn't count just because it has to run first,
   * which it may when the two rounds share an object.
   */
  editsBehind(game: LiveCell): LiveCell[] {
    if (this.hasOriginalCode(game)) return [];
    const node = this.nodeOf(game);
    const isDesign = (other: CellNode): boolean =>
      other === node || node.calls.has(other) || other.symbols.isGlobal || !this.#cells[other.index]!.data;
    const design = [...node.needs, node].filter(isDesign).map(({ index }) => this.#cells[index]!);
    return design.filter(({ isEdited }) => isEdited);
  }

  /** Whether the cell's output comes from the book's code alone. */
  showsOriginal(cell: LiveCell): boolean {
    return this.#originalSignatures.has(this.#shown.get(cell) ?? "");
  }

  #remember(cell: LiveCell, { signature, hash, symbols, mutates }: Provenance): void {
    if (!this.#symbols.has(hash)) this.#symbols.set(hash, symbols);
    this.#mutations.set(signature, mutates);
    this.#shown.set(cell, signature);
    this.#changed();
  }

  #symbolsOf(cell: LiveCell): CellSymbols {
    const last = this.#lastSymbols.get(cell) ?? cell.data?.symbols ?? NO_SYMBOLS;
    const symbols = this.#symbols.get(cell.hash) ?? { ...last, fingerprint: undefined };
    this.#lastSymbols.set(cell, symbols);
    return symbols;
  }

  #changed(): void {
    this.#graph = undefined;
    this.#emit("change");
  }

  #emit<Name extends keyof NotebookEvents>(name: Name, ...detail: NotebookEvents[Name]): void {
    this.#events.dispatchEvent(new CustomEvent(name, { detail }));
  }
}

export function readPageData(): PageData {
  // A notebook's text can have an element with this ID, but never a script.
  return JSON.parse(required(document, "script#page-data").textContent) as PageData;
}
