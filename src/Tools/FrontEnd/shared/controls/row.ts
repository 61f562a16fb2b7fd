// What the rows of all kinds of control have in common.
import type { ControlInput } from "./state";

export type OnMove = (value: number, isHeld: boolean) => void;

export interface Row {
  root: HTMLElement;
  update(input: ControlInput): void;
}
