// What the search dialog (page.js), the search engine (search.js) and the generated index share.

export const indexVersion = 1;

export interface Passage {
  anchor: string;
  text: string;
  isCode: boolean;
}

/** A section, glossary term, symptom, type or member. Written by Search/SearchIndex.cs. */
export interface Entry {
  kind: "section" | "term" | "symptom" | "api";
  page: string;
  pageTitle: string;
  title: string;
  anchor: string;
  passages: Passage[];
  /** The sections that a term or a symptom links to, as "PAGE#ANCHOR". They are found by its words. */
  links?: string[];
}

/** Text in pieces, with the ones that match the query flagged. */
export type Highlighted = { text: string; isMatch: boolean }[];

export interface Result {
  /** Relative to the book's folder. */
  url: string;
  pageTitle: string;
  title: Highlighted;
  snippet: Highlighted;
  isTitleCode: boolean;
  isSnippetCode: boolean;
}

export type Search = (query: string) => { results: Result[]; total: number };

declare global {
  interface Window {
    bookSearchIndex?: { version: number; entries: Entry[] };
    createBookSearch?: (entries: Entry[]) => Promise<Search>;
  }
}
