import type { Highlighted, Passage } from "./entries";
import { findWords, termsOf, wordsOf } from "./words";

const snippetLength = 170;
const leadLength = 45;

function isMatch(word: string, terms: ReadonlySet<string>): boolean {
  return termsOf(word).some((term) => terms.has(term));
}

export function highlight(text: string, terms: ReadonlySet<string>): Highlighted {
  const pieces: Highlighted = [];
  let end = 0;
  for (const { 0: word, index } of findWords(text)) {
    if (!isMatch(word, terms)) continue;
    pieces.push({ text: text.slice(end, index), isMatch: false }, { text: word, isMatch: true });
    end = index + word.length;
  }
  pieces.push({ text: text.slice(end), isMatch: false });
  return pieces.filter((piece) => piece.text);
}

/** Cuts a text at word boundaries, around the phrase if the text has it and otherwise around the first match. */
export function excerpt(text: string, terms: ReadonlySet<string>, phrase: string): string {
  const exact = text.toLowerCase().indexOf(phrase);
  const at = exact >= 0 ? exact : findWords(text).find(([word]) => isMatch(word, terms))?.index ?? 0;
  const start = at > leadLength && text.length > snippetLength ? text.lastIndexOf(" ", at - leadLength) + 1 : 0;
  const space = text.indexOf(" ", start + snippetLength);
  return (start > 0 ? "…" : "") + (space < 0 ? text.slice(start) : `${text.slice(start, space)}…`);
}

/** Picks the passage that matches best, preferring the exact phrase and then prose. */
export function bestPassage(passages: Passage[], terms: ReadonlySet<string>, phrase: string): Passage | undefined {
  const scores = passages.map(({ text, isCode }) => {
    const found = new Set(wordsOf(text).flatMap(termsOf).filter((term) => terms.has(term))).size;
    return found === 0 ? 0 : found + (text.toLowerCase().includes(phrase) ? terms.size : 0) + (isCode ? 0 : 1.5);
  });
  return passages[scores.indexOf(Math.max(...scores))];
}
