import { indexVersion, type Search } from "../../search/entries";
import { loadScript } from "../scripts";

export async function loadSearch(): Promise<Search> {
  await Promise.all([loadScript("assets/search.js"), loadScript("assets/search-index.js")]);
  const { bookSearchIndex, createBookSearch } = window;
  if (bookSearchIndex?.version !== indexVersion || !createBookSearch) {
    throw new Error("The search index is damaged or belongs to another version of the book.");
  }
  return createBookSearch(bookSearchIndex.entries);
}
