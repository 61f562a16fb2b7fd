/** Written by Glossary/GlossaryEntry.cs. */
export interface GlossaryEntry {
  term: string;
  aliases: string[];
  definition: string;
  /** The notebooks that explain the term. */
  notebooks: string[];
}

export interface TermUse {
  entry: GlossaryEntry;
  start: number;
  end: number;
}

// Most one-word terms are also everyday words ("term", "history", "yield"). These have only their technical meaning.
const jargon = new Set([
  "backpressure", "bandwidth", "batching", "brownout", "bulkhead", "cardinality", "checksum", "consensus", "cutover",
  "deduplication", "durability", "egress", "equivocation", "failover", "goodput", "heartbeat", "histogram",
  "idempotent", "invariant", "jitter", "ketama", "linearizability", "liveness", "nonce", "observability", "percentile",
  "quorum", "rebalancing", "redrive", "resequencer", "saga", "serializability", "shard", "sharding", "staleness",
  "straggler", "throughput", "tombstone", "utilization", "vnode",
]);

// Phrases that chapters also use in their everyday sense.
const everyday = new Set(["two choices", "false alarm", "spare capacity", "bounded loads", "concurrent writes"]);

function keyOf(text: string): string {
  return text.toLowerCase().replace(/[\s-]+/g, " ").replace(/ies$/, "y").replace(/s$/, "");
}

function isUnambiguous(name: string): boolean {
  return name.length > 1 && !everyday.has(name) && (/[\s\p{Lu}-]/u.test(name) || jargon.has(name));
}

function patternOf(name: string): string {
  const escaped = name.replace(/[.*+?^${}()|[\]\\]/g, "\\$&").replace(/[\s-]/g, "[\\s-]");
  // Only the first letter may change case, so that "CAS" and "Raft" don't match ordinary words.
  return escaped.replace(/y$/, "(?:y|ies)").replace(/^\p{Ll}/u, (first) => `[${first}${first.toUpperCase()}]`) + "s?";
}

/** Finds glossary terms in the text of one page. */
export class TermFinder {
  readonly #entries = new Map<string, GlossaryEntry>();
  readonly #pattern: RegExp;

  /** @param notebook The page's file name without its extension. */
  constructor(entries: GlossaryEntry[], notebook: string) {
    const names = [
      ...entries.flatMap((entry) => entry.aliases.map((name) => ({ name, entry }))),
      ...entries.map((entry) => ({ name: entry.term, entry })),
    ];
    for (const { name, entry } of names) {
      if (isUnambiguous(name) || entry.notebooks.includes(notebook)) this.#entries.set(keyOf(name), entry);
    }
    const longestFirst = names.map(({ name }) => name).filter(isUnambiguous).sort((a, b) => b.length - a.length);
    const alternatives = longestFirst.map(patternOf).join("|") || "(?!)";
    this.#pattern = new RegExp(`(?<![\\p{L}\\p{N}-])(?:${alternatives})(?![\\p{L}\\p{N}-])`, "gu");
  }

  /** Looks up bold text. An everyday word counts only in a notebook that the glossary cites for it. */
  defined(text: string): GlossaryEntry | undefined {
    return this.#entries.get(keyOf(text));
  }

  /** Finds the terms in running text that can't be mistaken for everyday words. */
  usedIn(text: string): TermUse[] {
    return [...text.matchAll(this.#pattern)].flatMap(({ 0: found, index }) => {
      const entry = this.defined(found);
      return entry ? [{ entry, start: index, end: index + found.length }] : [];
    });
  }
}
