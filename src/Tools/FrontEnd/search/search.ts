import type MiniSearch from "minisearch";
import type { Entry, Result, Search } from "./entries";
import { addressOf, createIndex, type Match, matchWord } from "./matching";
import { bestPassage, excerpt, highlight } from "./snippets";
import { normalize, termsOf, topicOf, wordsOf } from "./words";

const maxResults = 30;
/** A query with more words than this is a sentence. */
const maxKeywords = 3;

// There are far more API entries than sections, and they're short, so they would otherwise fill the list.
const weights = { section: 1, term: 0.8, api: 0.3, symptom: 0 };

/** A section that a term or a symptom links to teaches something, unlike a summary, an exercise or a guide. */
const teachingWeight = 1.5;

interface Hit {
  id: number;
  /** One for each of the query's words that the entry has. */
  matches: Match[];
}

function keyOf(text: string): string {
  return wordsOf(text).map(normalize).join(" ");
}

/** Ranks an exact name first, then a title or text that has the query's words next to each other. */
function bonusOf(entry: Entry, query: string): number {
  const isName = entry.kind !== "api" || /\p{Lu}/u.test(query);
  const names = entry.kind === "api" ? [entry.title, entry.title.split(".").at(-1) ?? ""] : [entry.title];
  const exact = names.findIndex((name) => keyOf(name) === keyOf(query));
  if (isName && exact >= 0) return exact === 0 ? 20 : 4;
  const phrase = query.toLowerCase();
  const hasPhrase = (text: string): boolean => phrase.includes(" ") && text.toLowerCase().includes(phrase);
  if (hasPhrase(entry.title)) return 3;
  return entry.passages.some(({ text }) => hasPhrase(text)) ? 2 : 1;
}

function toResult(entry: Entry, hit: Hit, query: string): Result {
  const phrase = query.toLowerCase();
  const terms = new Set(hit.matches.flatMap((match) => match.terms));
  const passage = bestPassage(entry.passages, terms, phrase);
  const titleTerms = wordsOf(entry.title).flatMap(termsOf);
  const isInTitle = hit.matches.every((match) => match.terms.some((term) => titleTerms.includes(term)));
  const anchor = isInTitle ? entry.anchor : passage?.anchor ?? entry.anchor;
  return {
    url: `${entry.page}#${encodeURIComponent(anchor)}`,
    pageTitle: entry.pageTitle,
    title: highlight(entry.title, terms),
    snippet: highlight(excerpt(passage?.text ?? "", terms, phrase), terms),
    isTitleCode: entry.kind === "api",
    isSnippetCode: passage?.isCode ?? false,
  };
}

/** A few keywords must all match if they can. A sentence rarely has the same words as its answer. */
function findHits(index: MiniSearch, query: string): Hit[] {
  const words = topicOf(query);
  const isSentence = wordsOf(query).length > maxKeywords;
  const byWord = words.map((word, at) => matchWord(index, word, {
    prefix: word.length > 1 && (!isSentence || at === words.length - 1),
    withSynonyms: words.length > 1,
    isInSentence: isSentence,
  }));
  const ids = new Set(byWord.flatMap((matches) => [...matches.keys()]));
  const hits = [...ids].map((id) => ({ id, matches: byWord.flatMap((matches) => matches.get(id) ?? []) }));
  const complete = hits.filter(({ matches }) => matches.length === words.length);
  return isSentence || complete.length === 0 ? hits : complete;
}

function scoreOf({ matches }: Hit): number {
  return matches.reduce((sum, { score }) => sum + score, 0);
}

export async function createSearch(entries: Entry[]): Promise<Search> {
  const index = await createIndex(entries);
  const linked = new Set(entries.flatMap(({ links }) => links ?? []));
  const weightOf = (entry: Entry): number => linked.has(addressOf(entry)) ? teachingWeight : weights[entry.kind];

  return (typed) => {
    const query = typed.trim().replace(/\s+/g, " ");
    const hits = findHits(index, query).map((hit) => {
      const entry = entries[hit.id]!;
      return { hit, entry, score: scoreOf(hit) * weightOf(entry) * bonusOf(entry, query) };
    });
    const best = hits.sort((a, b) => b.score - a.score).slice(0, maxResults);
    return { results: best.map(({ entry, hit }) => toResult(entry, hit, query)), total: hits.length };
  };
}
