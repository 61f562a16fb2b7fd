// WebKit doesn't pass the page's color scheme on to an SVG image, so each diagram gets a copy with the theme filled in.
// The copy goes in srcset, which leaves src as it was for the code that reads it.
import { isWebKit } from "../browser";

/** See Canvas in C#. */
const DARK_RULES = "@media (prefers-color-scheme: dark)";
const SVG_IMAGES = "img[src^='data:image/svg+xml']";

const shownDark = new WeakMap<HTMLImageElement, boolean>();

export function themeDiagrams(): void {
  if (!isWebKit()) return;
  addEventListener("themechange", update);
  new MutationObserver(update).observe(document.body, { childList: true, subtree: true });
  update();
}

function update(): void {
  const isDark = window.book.isDark();
  const roots = [...document.querySelectorAll("diagram-view")]
    .flatMap((view) => view.shadowRoot ? [view, view.shadowRoot] : []);
  for (const image of roots.flatMap((root) => [...root.querySelectorAll<HTMLImageElement>(SVG_IMAGES)])) {
    if (shownDark.get(image) === isDark) continue;
    shownDark.set(image, isDark);
    image.srcset = replaceIn(image.src, DARK_RULES, isDark ? "@media all" : "@media not all");
  }
}

function replaceIn(address: string, text: string, replacement: string): string {
  const [type, data] = address.split(";base64,");
  if (data === undefined) return address.replace(encodeURIComponent(text), encodeURIComponent(replacement));
  return `${type};base64,${btoa(atob(data).replace(text, replacement))}`;
}
