// The way into the presenter view, which is the same page with "?present" in its address. See ../present.
import { element, required } from "../dom";
import type { Backend } from "../saved-work/data/records";
import { bookUrl, loadScript } from "./scripts";

// Assets/settings.js sets it on chapters only.
const { view } = document.documentElement.dataset;

export const isPresenting = view === "presenter";

export function addPresentLink(): void {
  if (view !== "reader") return;
  const link = element("a", { className: "present", href: "?present", title: "Teach this chapter from a projector" });
  link.append("Present");
  required(document, ".bar .home").after(link);
}

export async function loadPresenterView(): Promise<void> {
  const styles = element("link", { rel: "stylesheet", href: bookUrl("assets/present.css") });
  try {
    await new Promise((onload, onerror) => document.head.append(Object.assign(styles, { onload, onerror })));
    await loadScript("assets/present.js");
  } catch {
    styles.remove();
    document.body.prepend(element("p", { className: "failure", role: "alert" },
      "The presenter view couldn't be loaded. Reload the page, or ",
      element("a", { href: location.pathname }, "go back to the chapter"), "."));
  }
}

/** Stands in for local storage, so that presenting neither shows nor changes the host's own work. */
export function throwawayStorage(): Backend {
  const items = new Map<string, string>();
  return {
    get length() { return items.size; },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  };
}
