// What a presentation is made of: blocks of the page, and the beats that they go through.
import type { Piece } from "./steps";

/** The states that a step goes through before the next step, such as the numbered moments of a diagram. */
export interface Beats {
  readonly count: number;
  /** The first one that shows a question's answer. */
  readonly answer?: number;
  /** The first one that needs the screen to itself. */
  readonly aloneFrom?: number;
  show(index: number): void;
}

export interface Block extends Piece<Block> {
  /** The cell or text that it belongs to, which may have a host note. */
  owner: HTMLElement;
  /** A function, because running a cell replaces its outputs. */
  elements(): Element[];
  beats?(): Beats | undefined;
  /** What stands in for a result while a prediction's answer is shown. */
  withAnswer?(): Block[];
}
