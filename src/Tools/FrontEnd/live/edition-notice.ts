import { button, element } from "../dom";

// Screen readers announce a change to a live region only if the region was already on the page.
const region = document.body.appendChild(element("div", { className: "edition-notice", ariaLive: "polite" }));
let hasShown = false;

/** Offers to reload the page. It appears once, and never takes the focus. */
export function showEditionNotice(text: string): void {
  if (hasShown) return;
  hasShown = true;
  region.append(element("aside", { ariaLabel: "Book update" },
    element("span", {}, text),
    button("Reload", () => location.reload(), { className: "reload" }),
    button("Dismiss", () => region.replaceChildren())));
}
