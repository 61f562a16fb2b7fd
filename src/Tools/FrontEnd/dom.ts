export type Content = string | Node;

/** Creates an element. Strings among the children stay text, and the browser won't translate code. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]> = {},
  ...children: Content[]
): HTMLElementTagNameMap[Tag] {
  const created = Object.assign(document.createElement(tag), properties);
  if (["pre", "code", "kbd"].includes(tag)) created.translate = false;
  created.append(...children);
  return created;
}

export function button(
  text: string,
  onClick: () => void,
  properties: Partial<HTMLButtonElement> = {},
): HTMLButtonElement {
  const created = element("button", { type: "button", ...properties }, text);
  created.addEventListener("click", onClick);
  return created;
}

/** Opens the details elements that hide an element, and the folded subsection that it may be the heading of. */
export function openAround(target: Element): void {
  for (const details of document.querySelectorAll("details")) details.open ||= details.contains(target);
  target.closest(".deeper")?.querySelector(":scope > details")?.setAttribute("open", "");
}

/** Finds an element that the page generator always writes. */
export function required<Found extends Element = HTMLElement>(parent: ParentNode, selector: string): Found {
  const found = parent.querySelector<Found>(selector);
  if (!found) throw new Error(`The page has no ${selector}.`);
  return found;
}
