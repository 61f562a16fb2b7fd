const wordPattern = /[\p{L}\p{N}]+/gu;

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

/** The terms that a word is indexed under: itself and, for a name such as HashRing, its parts. */
export function termsOf(word: string): string[] {
  const parts = word.split(/(?<=\p{Ll})(?=\p{Lu})/u);
  return (parts.length > 1 ? [word, ...parts] : parts).map(normalize);
}
