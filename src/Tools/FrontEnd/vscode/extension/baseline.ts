// What a notebook's file and the course's published run say about its cells, before any of them runs here.
import { buildGraph, type SourceCell } from "../../shared/graph";

/** The keys of the cells that a run mutated, by that run's signature. */
export type Mutations = ReadonlyMap<string, readonly string[]>;

export interface Baseline {
  /** What the published run recorded. */
  mutations: Mutations;
  /** The signature that each saved output was computed with, by its cell's key. */
  outputs: ReadonlyMap<string, string>;
  /** The signatures of the course's own cells. */
  published: ReadonlySet<string>;
}

/**
 * An output that came with the course is from the published code. One from the reader's own run is assumed to fit the
 * code in the file.
 * @param published The cells of the course's version, which a notebook of the reader's own doesn't have.
 * @param opened The cells in the file.
 * @param observed The mutations that earlier runs in this editor revealed.
 */
export function baselineOf(
  published: readonly (SourceCell & { mutates: string[] | null })[],
  opened: readonly (SourceCell & { hasRun: boolean })[],
  observed: Mutations,
): Baseline {
  const recorded = new Map(published.map(({ key, mutates }) => [key, mutates ?? undefined]));
  const publishedGraph = buildGraph(published, ({ key }) => recorded.get(key));
  const mutations = new Map<string, readonly string[]>();
  for (const { key, signature } of publishedGraph) {
    const mutated = recorded.get(key);
    if (mutated) mutations.set(signature, mutated);
  }

  const openedGraph = buildGraph(opened, (_, signature) => observed.get(signature) ?? mutations.get(signature));
  const outputs = new Map<string, string>();
  for (const node of openedGraph) {
    const original = opened[node.index]!.hasRun ? undefined : publishedGraph.find(({ key }) => key === node.key);
    outputs.set(node.key, (original ?? node).signature);
  }
  return { mutations, outputs, published: new Set(publishedGraph.map(({ signature }) => signature)) };
}
