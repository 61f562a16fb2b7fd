// Scores the entries that have a query's words, their other forms or their synonyms.
import MiniSearch, { type SearchOptions } from "minisearch";
import type { Entry } from "./entries";
import { synonymsOf } from "./synonyms";
import { normalize, stemOf, termsOf, wordsOf } from "./words";

const boost = { title: 3, symptoms: 3, definitions: 1, prose: 1, code: 0.4 };
const stemWeight = 0.9;
const synonymWeight = 0.6;
/** A term gets half of what it can at this many times the score of one mention in the prose. */
const halfSaturation = 6;

interface Context {
  /** Whether the reader may not have finished the word. */
  prefix: boolean;
  withSynonyms: boolean;
  isInSentence: boolean;
}

export interface Match {
  score: number;
  /** The indexed terms that matched. */
  terms: string[];
}

/** By the entry's index. */
export type Matches = Map<number, Match>;

function textOf(entry: Entry, isCode: boolean): string {
  return entry.passages.filter((passage) => passage.isCode === isCode).map((passage) => passage.text).join(" ");
}

export const addressOf = ({ page, anchor }: Entry): string => `${page}#${anchor}`;

/** A symptom also leads to wherever the terms in its cause are explained. One word, such as "retry", is too vague. */
function linksOf(entry: Entry, entries: Entry[]): string[] {
  const isNamed = ({ kind, title }: Entry): boolean =>
    kind === "term" && title.includes(" ") && textOf(entry, false).toLowerCase().includes(title.toLowerCase());
  return [entry, ...entry.kind === "symptom" ? entries.filter(isNamed) : []].flatMap(({ links }) => links ?? []);
}

/** The text of the symptoms or the terms that link to each section. */
function linkedText(entries: Entry[], kind: Entry["kind"]): Map<string, string> {
  const texts = new Map<string, Set<string>>();
  for (const entry of entries.filter((each) => each.kind === kind)) {
    const text = textOf(entry, false);
    for (const link of linksOf(entry, entries)) texts.set(link, (texts.get(link) ?? new Set()).add(text));
  }
  return new Map([...texts].map(([link, all]) => [link, [...all].join(" ")]));
}

export async function createIndex(entries: Entry[]): Promise<MiniSearch> {
  const index = new MiniSearch({
    fields: Object.keys(boost),
    tokenize: wordsOf,
    processTerm: termsOf,
    searchOptions: { processTerm: (term) => term, boost },
  });
  const [symptoms, definitions] = [linkedText(entries, "symptom"), linkedText(entries, "term")];
  const documents = entries.flatMap((entry, id) => entry.kind === "symptom" ? [] : [{
    id,
    title: entry.title,
    symptoms: symptoms.get(addressOf(entry)),
    definitions: definitions.get(addressOf(entry)),
    prose: textOf(entry, false),
    code: textOf(entry, true),
  }]);
  // In chunks, so that the reader can type while the index is built.
  await index.addAllAsync(documents, { chunkSize: 100 });
  return index;
}

/** Levels off a term's score, so that a section with several of a sentence's words beats one that is all about one. */
function saturated(score: number, rarity: number): number {
  return rarity * score / (score + halfSaturation * rarity);
}

/** Each entry counts its best form of the word once, so a section doesn't win by having many synonyms. */
export function matchWord(index: MiniSearch, word: string, { prefix, withSynonyms, isInSentence }: Context): Matches {
  const matches: Matches = new Map();
  const add = (term: string, weight: number, options: SearchOptions = {}): void => {
    const results = index.search(term, options);
    const rarity = Math.log(1 + index.documentCount / results.length);
    for (const result of results) {
      const score = weight * (isInSentence ? saturated(result.score, rarity) : result.score);
      const best = matches.get(result.id as number) ?? { score: 0, terms: [] };
      matches.set(result.id as number, { score: Math.max(best.score, score), terms: [...best.terms, ...result.terms] });
    }
  };
  add(normalize(word), 1, { prefix });
  add(stemOf(word), stemWeight);
  if (withSynonyms) for (const synonym of synonymsOf(word)) add(synonym, synonymWeight);
  if (matches.size === 0) add(normalize(word), 1, { prefix, fuzzy: 0.2 });
  return matches;
}
