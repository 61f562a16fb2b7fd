import { buildGraph, type CellNode } from "../shared/graph";
import { applyPlan, intactRunOf, planRun, positionOf, type StackEntry } from "../shared/stack";
import { analyze, CompileError, Machine, type Statement } from "./toy-language";

export interface ToyCell { key: string; code: Statement[] }

/** Drives the graph and the stack as the page's runner does, with the toy language as the engine. */
export class ToyNotebook {
  /** The keys of the cells that the last `run` executed. */
  executed: string[] = [];
  readonly #mutations = new Map<string, readonly string[]>();
  #machine = new Machine();
  #stack: StackEntry[] = [];

  constructor(readonly cells: ToyCell[]) {}

  get graph(): CellNode[] {
    const sources = this.cells.map(({ key, code }) => ({ key, hash: JSON.stringify(code), symbols: analyze(code) }));
    return buildGraph(sources, (_, signature) => this.#mutations.get(signature));
  }

  /** Runs every cell from the top, and returns what each prints, or "error". */
  runFresh(): { outputs: string[]; mutations: Map<string, string[]> } {
    const machine = new Machine();
    const mutations = new Map<string, string[]>();
    const outputs = this.cells.map(({ key, code }, index) => {
      const { output, mutated } = observe(machine, code, [], [...Array(index).keys()]);
      mutations.set(key, mutated.map((position) => this.cells[position]!.key));
      return output;
    });
    return { outputs, mutations };
  }

  /** Learns the mutations of a run from the top, as a page does from the published notebook. */
  publish(): void {
    const { mutations } = this.runFresh();
    const sources = this.graph;
    for (const { key, signature } of buildGraph(sources, (cell) => mutations.get(cell.key))) {
      this.#mutations.set(signature, mutations.get(key)!);
    }
  }

  /** Whether the cell's controls could move without running it again. */
  isIntact(index: number): boolean {
    return intactRunOf(this.#stack, this.graph[index]!) !== undefined;
  }

  /** Returns what the cell prints, "error", or undefined if a cell that it needs failed. */
  run(index: number): string | undefined {
    const failed = new Set<string>();
    this.executed = [];
    for (;;) {
      const { graph } = this;
      const target = graph[index]!;
      if ([...target.needs].some(({ signature }) => failed.has(signature))) return undefined;
      const plan = planRun(this.#stack, graph, target);
      if (plan.restart) this.#machine = new Machine();
      applyPlan(this.#stack, plan);
      this.#machine.scopes.length = plan.keep;
      const next = plan.cells[0]!;
      const output = this.#execute(next);
      if (next === target) return output;
      if (output === "error") failed.add(next.signature);
    }
  }

  #execute(node: CellNode): string {
    const known = this.#mutations.get(node.signature);
    const watch = [...node.touches].map(({ key }) => positionOf(this.#stack, key));
    const result = observe(this.#machine, this.cells[node.index]!.code, node.usings, known ? [] : watch);
    const mutated = known ?? result.mutated.map((position) => this.#stack[position]!.node.key);
    this.#mutations.set(node.signature, mutated);
    this.#stack.push({ node, mutated, failed: result.output === "error", unsupported: false });
    this.executed.push(node.key);
    return result.output;
  }
}

function observe(
  machine: Machine, code: Statement[], usings: string[], watch: number[],
): { output: string; mutated: number[] } {
  const before = watch.map((position) => machine.snapshot(position));
  let output = "error";
  try {
    output = machine.run(code, usings).join(", ");
  } catch (error) {
    if (!(error instanceof CompileError)) throw error;
  }
  const mutated = watch.filter((position, i) => {
    const after = machine.snapshot(position);
    return after.length !== before[i]!.length || after.some((value, j) => value !== before[i]![j]);
  });
  return { output, mutated };
}
