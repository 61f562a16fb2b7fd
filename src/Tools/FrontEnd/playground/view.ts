// Helpers for views that are updated many times a second.
import type { Frame } from "./contract";

export interface View {
  readonly root: Element;
  update(frame: Frame): void;
}

export type Act = (action: string) => void;
type Attributes = Record<string, string | number>;

export function svg<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: (Node | string)[]
): SVGElementTagNameMap[Tag] {
  const created = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, String(value));
  created.append(...children);
  return created;
}

/** What each element was given, because the browser may have translated what it shows. */
const texts = new WeakMap<Element, string>();

export function setText(node: Element, text: string): void {
  if (texts.get(node) !== text) node.textContent = text;
  texts.set(node, text);
}

/** Returns a function that renders only when its data has changed, which keeps the focus and text selection. */
export function whenChanged<Data>(render: (data: Data) => void): (data: Data) => void {
  let shown: string | undefined;
  return (data) => {
    const current = JSON.stringify([data]);
    if (current === shown) return;
    shown = current;
    render(data);
  };
}

export const classes = (...names: (string | false | undefined)[]): string => names.filter(Boolean).join(" ");

/** The class for the color of a version or a term. As in the chapters' diagrams, colors repeat after five. */
export const hue = (number: number | undefined): string => number ? `hue-${(number - 1) % 5}` : "hue-none";

/** Color means the version, except in Raft, where it means the term, and on a ring, where it means the node. */
export const colorsByVersion = ({ ring, nodes }: Frame): boolean => !ring && nodes[0]!.state.term === undefined;

export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(value, max));

export const formatMs = (ms: number): string => `${Math.round(ms).toLocaleString("en-US")} ms`;

export const isSlow = ({ slowLinks }: Pick<Frame, "slowLinks">, one: string, other: string): boolean =>
  slowLinks.some((link) => link.includes(one) && link.includes(other));

export const pairsOf = <Item>(items: readonly Item[]): [Item, Item][] =>
  items.flatMap((one, index) => items.slice(index + 1).map((other): [Item, Item] => [one, other]));

export const prefersReducedMotion = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;
