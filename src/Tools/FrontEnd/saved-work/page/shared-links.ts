// Moves shared code from the URL into the history entry, before other scripts try to read it as an element's ID.
import { LINK_PREFIX } from "../data/link";
import { addTopPanel } from "../ui";

export function takeSharedLinks(): void {
  const take = (): void => {
    if (!location.hash.startsWith(LINK_PREFIX)) return;
    history.replaceState({ sharedLink: location.hash }, "", location.pathname + location.search);
    if (document.documentElement.dataset.live || document.querySelector(".shared")) return;
    const panel = addTopPanel("shared");
    panel.append("This link contains shared code, which only a live page can show. Open it in a book that you serve.");
    panel.hidden = false;
  };
  addEventListener("hashchange", take);
  take();
}
