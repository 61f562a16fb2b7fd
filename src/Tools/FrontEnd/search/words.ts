const wordPattern = /[\p{L}\p{N}]+/gu;

/** Words that make a question out of a query, and say nothing about its topic. */
const questionWords = new Set(`
  a after although an and are as at be been but by can could did do does don each even for from get got had has have
  how i if in is it its keep me much my of on or other others our s same should so some still t than that the their
  them there they this though to too use very was we were what when where which while who why will with would you your
`.trim().split(/\s+/));

/** Drops the words around a question's topic, unless there are no others. */
export function topicOf(query: string): string[] {
  const words = wordsOf(query).filter((word) => !questionWords.has(word.toLowerCase()));
  return words.length > 0 ? words : wordsOf(query);
}

export function wordsOf(text: string): string[] {
  return text.match(wordPattern) ?? [];
}

export function findWords(text: string): RegExpExecArray[] {
  return [...text.matchAll(wordPattern)];
}

/** Lowercases a word and drops a plural ending, so that "retries" finds "retry". */
export function normalize(word: string): string {
  const lower = word.toLowerCase();
  return lower.length > 3 ? lower.replace(/ies$/, "y").replace(/(?<![sui])s$/, "") : lower;
}

/** Drops a verb's ending too, so that "charged" finds "charges" and "charging". */
export function stemOf(word: string): string {
  const plain = normalize(word).replace(/(?<=..)ied$/, "y");
  const stem = plain.replace(/([gmnpt])\1(?=ing$|ed$)/, "$1").replace(/(?:ing|ed|e)$/, "");
  return stem.length >= 3 ? stem : plain;
}

/** Every keystroke needs the terms of each word in its results. */
const knownTerms = new Map<string, string[]>();

/** The terms that a word is indexed under: itself, its stem and, for a name such as HashRing, its parts. */
export function termsOf(word: string): string[] {
  if (!knownTerms.has(word)) {
    const parts = word.split(/(?<=\p{Ll})(?=\p{Lu})/u);
    knownTerms.set(word, [...new Set([word, ...parts].flatMap((part) => [normalize(part), stemOf(part)]))]);
  }
  return knownTerms.get(word)!;
}
