import { element } from "../dom";

// Only available while page.js first runs.
const pageScript = document.currentScript as HTMLScriptElement;

/** Resolves a URL that is relative to the book's folder. */
export function bookUrl(path: string): string {
  return new URL(`../${path}`, pageScript.src).href;
}

// Script elements are the only way to load files that works from disk and under the pages' security policy.
export function loadScript(path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const script = element("script", { src: bookUrl(path), nonce: pageScript.nonce });
    script.addEventListener("load", () => resolve());
    script.addEventListener("error", () => reject(new Error(`${path} couldn't be loaded.`)));
    document.head.append(script);
  });
}
