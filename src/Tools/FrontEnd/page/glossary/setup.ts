import { element } from "../../dom";
import { type GlossaryEntry, TermFinder, type TermUse } from "./terms";
import { DefinitionTooltip } from "./tooltip";

declare global {
  interface Window {
    bookGlossary?: { version: number; entries: GlossaryEntry[] };
  }
}

const skipped = "a, code, pre, h1, h2, h3, h4, h5, h6, th, summary, button, .feedback, .explanations, .editor-only";

function proseNodes(): Text[] {
  const nodes: Text[] = [];
  for (const prose of document.querySelectorAll("article .prose")) {
    const walker = document.createTreeWalker(prose, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) nodes.push(walker.currentNode as Text);
  }
  return nodes.filter((node) => node.data.trim() && !node.parentElement?.closest(skipped));
}

function wrap(node: Text, { start, end }: TermUse): HTMLElement {
  const text = node.splitText(start);
  text.splitText(end - start);
  const term = element("span", { className: "term", tabIndex: 0 });
  text.replaceWith(term);
  term.append(text);
  return term;
}

/** Marks bold definitions and each term's first use on the page. Marking every use would add hundreds of tab stops. */
export function addDefinitions(): void {
  if (window.bookGlossary?.version !== 1) return;
  const notebook = (location.pathname.split("/").at(-1) ?? "").replace(/\.html$/, "");
  const finder = new TermFinder(window.bookGlossary.entries, notebook);
  const tooltip = new DefinitionTooltip();
  const seen = new Set<GlossaryEntry>();
  for (const node of proseNodes()) {
    const defined = node.parentElement?.matches("strong") ? finder.defined(node.data) : undefined;
    const candidates = defined ? [{ entry: defined, start: 0, end: node.length }] : finder.usedIn(node.data);
    const uses = candidates.filter(({ entry }) => {
      const isFirst = !seen.has(entry);
      seen.add(entry);
      return isFirst || defined;
    });
    // Back to front, because wrapping splits the node.
    for (const use of uses.reverse()) tooltip.attach(wrap(node, use), use.entry);
  }
}
