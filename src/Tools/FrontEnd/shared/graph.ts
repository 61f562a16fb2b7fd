// Works out which cells must run before another so that it gives the same result as a run from top to bottom.
import type { CellSymbols, Declaration } from "../contract";
import { hash } from "./hash";

export interface SourceCell {
  key: string;
  /** Changes whenever the code does. */
  hash: string;
  symbols: CellSymbols;
}

export interface CellNode extends SourceCell {
  /** The position in the notebook. */
  index: number;
  /** Every cell that must run first, directly or not. */
  needs: Set<CellNode>;
  /** The cells whose declarations it names, directly or through a function. */
  calls: Set<CellNode>;
  /** The cells whose variables it can reach, by name or through a shared object. */
  touches: Set<CellNode>;
  /** The cells whose variables it names, directly or through a function. */
  reads: Set<CellNode>;
  /** The keys of the cells whose variables it may change. */
  mutates: Set<string>;
  /** The names that it mentions, directly or through a function. */
  names: Set<string>;
  /** The namespaces imported by the cells above. */
  usings: string[];
  hasSideEffects: boolean;
  /** A hash of the code and of everything it needs. Equal signatures mean equal results. */
  signature: string;
}

/** The keys of the cells that a cell was seen to mutate, if it has ever run with this signature. */
export type KnownMutations = (cell: SourceCell, signature: string) => readonly string[] | undefined;

/** Changes whenever the code does, apart from its comments. */
export const codeOf = (cell: SourceCell): string => cell.symbols.fingerprint ?? cell.hash;

interface Binding {
  owner: CellNode;
  declaration: Declaration;
}

/** Builds the nodes in notebook order. */
export function buildGraph(cells: readonly SourceCell[], known: KnownMutations): CellNode[] {
  const nodes: CellNode[] = [];
  for (const cell of cells) nodes.push(buildNode(cell, nodes, known));
  return nodes;
}

function buildNode(cell: SourceCell, above: readonly CellNode[], known: KnownMutations): CellNode {
  const globals = above.filter((node) => node.symbols.isGlobal);
  const bindings = reachableBindings(cell.symbols, globals, above);
  const reads = new Set(bindings.filter(({ declaration }) => declaration.hasState).map(({ owner }) => owner));
  const { touches, mutators } = followMutations(reads, above);
  const sideEffects = above.filter((node) => node.hasSideEffects);
  const needs = withNeeds([...globals, ...sideEffects, ...bindings.map(({ owner }) => owner), ...mutators]);
  const usings = [...new Set(above.flatMap((node) => node.symbols.usings))];
  const inputs = above.filter((node) => needs.has(node)).map((node) => node.signature);
  const signature = hash([cell.key, codeOf(cell), ...usings, ...inputs].join(" "));

  // Until a cell has been seen to run, it may change anything that it can reach.
  const seen = known(cell, signature);
  const mutated = [...touches].filter((node) => seen?.includes(node.key) ?? true);
  return {
    ...cell, index: above.length, needs, touches, reads, usings, signature,
    calls: new Set(bindings.map(({ owner }) => owner)),
    names: new Set([cell.symbols, ...bindings.map(({ declaration }) => declaration)].flatMap(({ uses }) => uses)),
    mutates: new Set(mutated.map((node) => node.key)),
    hasSideEffects: cell.symbols.hasSideEffects || bindings.some(({ declaration }) => declaration.hasSideEffects),
  };
}

/** The declarations that a cell names, and those that they name in turn. */
function reachableBindings(symbols: CellSymbols, globals: readonly CellNode[], above: readonly CellNode[]): Binding[] {
  const found = new Map<Declaration, Binding>();
  const visit = (binding: Binding): void => {
    if (found.has(binding.declaration)) return;
    found.set(binding.declaration, binding);
    for (const name of binding.declaration.uses) resolve(name, above.slice(0, binding.owner.index + 1)).forEach(visit);
  };
  for (const name of symbols.uses) resolve(name, above).forEach(visit);
  // An extension method can be called without being named, as GetEnumerator is.
  for (const owner of symbols.usesEverything ? above : globals) {
    for (const declaration of owner.symbols.declares) visit({ owner, declaration });
  }
  return [...found.values()];
}

/** The nearest declaration of a name, with any earlier ones that it doesn't hide. */
function resolve(name: string, visible: readonly CellNode[]): Binding[] {
  const bindings: Binding[] = [];
  for (const owner of visible.toReversed()) {
    for (const declaration of owner.symbols.declares.filter((candidate) => candidate.name === name)) {
      bindings.push({ owner, declaration });
    }
    if (bindings.at(-1)?.declaration.kind === "variable") break;
  }
  return bindings;
}

/**
 * A variable may share objects with anything that its cell needed, and with the variables of any cell that has changed
 * one of those. So this alternates between finding mutators and widening the set that they could have reached.
 */
function followMutations(
  reads: ReadonlySet<CellNode>,
  above: readonly CellNode[],
): { touches: Set<CellNode>; mutators: CellNode[] } {
  let mutators: CellNode[] = [];
  for (;;) {
    const touches = new Set([...withNeeds([...reads, ...mutators])].filter(hasState));
    const found = above.filter((node) => [...touches].some(({ key }) => node.mutates.has(key)));
    if (found.length === mutators.length) return { touches, mutators };
    mutators = found;
  }
}

function hasState(node: CellNode): boolean {
  return node.symbols.declares.some((declaration) => declaration.hasState);
}

function withNeeds(nodes: readonly CellNode[]): Set<CellNode> {
  return new Set(nodes.flatMap((node) => [node, ...node.needs]));
}
