import { button, element, required } from "../../dom";
import { SearchDialog } from "./dialog";

function isShortcut(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.altKey) return false;
  const target = event.target as Element;
  if (target.closest("dialog")) return false;
  // It works in an editor too, where the query would otherwise be typed over the reader's code.
  if (event.ctrlKey || event.metaKey) return event.key === "k";
  return event.key === "/" && !target.closest("input, textarea, select, [contenteditable]");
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
