/** What the plain scripts in Assets share with the bundles. */
interface Book {
  /** Draws the charts in new content, and makes what scrolls reachable by keyboard. */
  adopt(content: Element): Promise<void>;
  /** Moves the focus to a cell's open prediction, if it has one. */
  askGuess(cell: Element): boolean;
  recall(name: string): string | null;
  keep(name: string, value: unknown): void;
  solvedIn(progress: string | null): string[];
  work: { edits: Record<string, string>; times: Record<string, number> };
}

interface Window {
  book: Book;
}
