import { button, element, required } from "../../dom";
import { SearchDialog } from "./dialog";

function isShortcut(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.altKey) return false;
  if ((event.target as Element).closest("input, textarea, select, [contenteditable], dialog")) return false;
  return event.key === (event.ctrlKey || event.metaKey ? "k" : "/");
}

/** Adds the search button to the header, with "/" and Ctrl+K as shortcuts. */
export function addSearch(): void {
  let dialog: SearchDialog | undefined;
  const open = () => (dialog ??= new SearchDialog()).open();
  const opener = button("", open, {
    className: "search", ariaLabel: "Search", ariaHasPopup: "dialog", ariaKeyShortcuts: "/ Control+K Meta+K",
  });
  opener.append(element("span", {}, "Search"), element("kbd", { ariaHidden: "true" }, "/"));
  required(document, ".bar .home").after(opener);
  document.addEventListener("keydown", (event) => {
    if (!isShortcut(event)) return;
    event.preventDefault();
    open();
  });
}
