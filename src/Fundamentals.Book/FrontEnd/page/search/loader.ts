import { element } from "../../dom";
import { indexVersion, type Search } from "../../search/entries";

// Only available while page.js first runs.
const pageScript = document.currentScript as HTMLScriptElement;

/** Resolves a URL that is relative to the book's folder. */
export function bookUrl(path: string): string {
  return new URL(`../${path}`, pageScript.src).href;
}

// Script elements are the only way to load files that works from disk and under the pages' security policy.
function loadScript(path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const script = element("script", { src: bookUrl(path), nonce: pageScript.nonce });
    script.addEventListener("load", () => resolve());
    script.addEventListener("error", () => reject(new Error(`${path} couldn't be loaded.`)));
    document.head.append(script);
  });
}

export async function loadSearch(): Promise<Search> {
  await Promise.all([loadScript("assets/search.js"), loadScript("assets/search-index.js")]);
  const { bookSearchIndex, createBookSearch } = window;
  if (bookSearchIndex?.version !== indexVersion || !createBookSearch) {
    throw new Error("The search index is damaged or belongs to another version of the book.");
  }
  return createBookSearch(bookSearchIndex.entries);
}
