// Chooses the out-of-date results that run again by themselves after the reader has run a cell.
import { type CellNode, codeOf, type SourceCell } from "./graph";
import { type Plan, planRun, type StackEntry } from "./stack";

/** What a front end knows about a cell. */
export interface CellFacts {
  /** The reader can see its result, so a new one answers no prediction, and that result is out of date. */
  showsStaleResult: boolean;
  /** Its result is that of a check or a search. */
  showsVerdict: boolean;
  hasControls: boolean;
  tags: readonly string[];
}

/** The tags of an exercise, and of a cell that takes several seconds in a browser. */
const SLOW_TAG = /^(exercise|takes-\d+-s)$/;
/** These stop at the first failure, so they become slow just when the reader has fixed the bug. */
const SEARCHES = ["FaultSearch", "Explorer"];

export class Redraws {
  /** Code that came with the notebook or has run without an error. Any other edit may be unfinished. */
  readonly #approved = new Set<string>();
  /** The names that each cell's approved code declares, by key. */
  readonly #declared = new Map<string, string[]>();
  /** The signatures of the runs that failed or were stopped. */
  readonly #unfinished = new Set<string>();

  approve(cell: SourceCell): void {
    this.#approved.add(versionOf(cell));
    this.#declared.set(cell.key, cell.symbols.declares.map(({ name }) => name));
  }

  recordStart(node: CellNode): void {
    this.#unfinished.add(node.signature);
  }

  recordSuccess(node: CellNode): void {
    this.#unfinished.delete(node.signature);
    this.approve(node);
  }

  /** Plans the run of the first cell that should redraw, if there is one. The others stay marked. */
  plan(
    stack: readonly StackEntry[], graph: readonly CellNode[], factsOf: (node: CellNode) => CellFacts,
  ): Plan | undefined {
    for (const target of graph.filter((node) => factsOf(node).showsStaleResult)) {
      const plan = planRun(stack, graph, target);
      const mayRun = plan.cells.every((node) => this.#isSafe(node, graph) && !isLong(factsOf(node)));
      // Controls are quick enough to follow a slider, even if one of their settings starts a search.
      const searches = !factsOf(target).hasControls && SEARCHES.some((name) => target.names.has(name));
      if (mayRun && !searches && !plan.restart) return plan;
    }
    return undefined;
  }

  #isSafe(node: CellNode, graph: readonly CellNode[]): boolean {
    const hasFinishedCode = this.#approved.has(versionOf(node)) && !this.#usesUnfinishedEdit(node, graph);
    return hasFinishedCode && !this.#unfinished.has(node.signature) && !node.hasSideEffects;
  }

  // A syntax error can hide a declaration, and then the graph no longer shows that the cell is needed.
  #usesUnfinishedEdit({ index, names }: CellNode, graph: readonly CellNode[]): boolean {
    const edits = graph.slice(0, index).filter((above) => !this.#approved.has(versionOf(above)));
    return edits.some(({ key }) => this.#declared.get(key)?.some((name) => names.has(name)));
  }
}

const versionOf = (cell: SourceCell): string => `${cell.key} ${codeOf(cell)}`;

const isLong = ({ showsVerdict, tags }: CellFacts): boolean => showsVerdict || tags.some((tag) => SLOW_TAG.test(tag));
