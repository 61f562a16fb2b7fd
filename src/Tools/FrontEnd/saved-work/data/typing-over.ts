// Tells typing over code, which is worth keeping a copy for, from the corrections of ordinary typing.

/** About one statement, in characters without spaces. */
const MIN_LOST = 30;
/** Less than this is a typo, even if the cell had little else. */
const MIN_WIPED = 8;

function countTokens(code: string): Map<string, number> {
  const counts = new Map<string, number>();
  for (const token of code.match(/\w+|\S/g) ?? []) counts.set(token, (counts.get(token) ?? 0) + 1);
  return counts;
}

/** How many characters of some code are in none of the other versions, wherever they may have moved. */
export function sizeMissing(code: string, ...others: string[]): number {
  const otherCounts = others.map(countTokens);
  let size = 0;
  for (const [token, count] of countTokens(code)) {
    const kept = Math.max(0, ...otherCounts.map((counts) => counts.get(token) ?? 0));
    size += token.length * Math.max(0, count - kept);
  }
  return size;
}

/** The length of the text that one edit replaced or deleted. */
function lengthRemoved(before: string, after: string): number {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  let end = 0;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  return before.length - start - end;
}

/** Follows the edits of one cell. */
export class Typing {
  /** The code before the current run of deletions, such as a held Backspace. */
  #beforeDeleting: string | undefined;

  /** @param original The book's code, which is never lost. */
  constructor(private readonly original: string) {}

  /** Takes in an edit, and returns the version of the code to keep, if there is one. */
  lostBy(previous: string, code: string): string | undefined {
    const removed = lengthRemoved(previous, code);
    const earlier = this.#beforeDeleting ?? previous;
    const isDeletion = code.length === previous.length - removed;
    this.#beforeDeleting = isDeletion ? earlier : undefined;
    if (removed === 0 || previous === this.original) return undefined;
    if (sizeMissing(earlier, code, this.original) >= MIN_LOST) return earlier;
    // A fix may be one character, or only a new order of the book's lines.
    const isWiped = removed >= MIN_WIPED && sizeMissing(previous, code) > sizeMissing(previous) / 2;
    return isWiped ? previous : undefined;
  }
}
