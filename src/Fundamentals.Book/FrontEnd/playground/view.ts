// Helpers for views that are updated many times a second.
import { button } from "../dom";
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

/** A button whose label and action can change, as from Crash to Restart, while it keeps the focus. */
export class ActionButton {
  readonly root: HTMLButtonElement;

  constructor(act: Act) {
    this.root = button("", () => act(this.root.dataset.action!));
  }

  /** The description completes the label for screen readers. */
  set(label: string, description: string, action: string): this {
    if (this.root.dataset.action === action) return this;
    this.root.textContent = label;
    this.root.ariaLabel = `${label} ${description}`;
    this.root.dataset.action = action;
    return this;
  }
}

export const formatMs = (ms: number): string => `${Math.round(ms).toLocaleString("en-US")} ms`;

export const isSlow = ({ slowLinks }: Pick<Frame, "slowLinks">, one: string, other: string): boolean =>
  slowLinks.some((link) => link.includes(one) && link.includes(other));

export const pairsOf = <Item>(items: readonly Item[]): [Item, Item][] =>
  items.flatMap((one, index) => items.slice(index + 1).map((other): [Item, Item] => [one, other]));

export const prefersReducedMotion = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;
