// Draws the outcome map: a button for each setting, under captions that equal neighbors share.
import { button, element } from "../../dom";
import type { Moves } from "./moves";
import {
  type Axes, axesOf, FEW_OPTIONS, type Finding, legendOf, MAX_CELLS, settingsOf, sizeOf, SYMBOLS,
} from "./outcomes";
import type { ControlInput } from "./state";

/** About how many characters of headings fit across the map. */
const HEADING_ROOM = 60;

export const describe = ({ label, detail }: Finding): string => detail ? `${label}, ${detail}` : label;
const nameOf = ({ name, options, value }: ControlInput, index = value): string => `${name} = ${options[index]}`;

/** Leaves equal text alone, because replacing it costs a layout. */
export function setText(target: HTMLElement, text: string): void {
  if (target.textContent !== text) target.textContent = text;
}

/** Row and column 0 are the first cell's, and the headings are at -1. */
function place<Item extends HTMLElement>(item: Item, row: number, column: number, span = 1): Item {
  item.style.gridArea = `${row + 2} / ${column + 2} / auto / span ${span}`;
  return item;
}

export class OutcomeMap {
  readonly #grid = element("div", { className: "grid", role: "group", ariaLabel: "Outcome map" });
  readonly #captions = element("div", { className: "captions", ariaHidden: "true" });
  readonly #progress = element("span", { className: "progress" });
  readonly #tryAll = button("", () => void this.moves.toggleSweep(), { className: "try-all" });
  readonly #legend = element("span", { className: "legend" });
  readonly root = element("div", {},
    this.#grid, element("div", { className: "sweep" }, this.#tryAll, this.#progress, this.#legend));
  #cells: HTMLButtonElement[] = [];
  #shape = "";
  #captioned = "";

  constructor(private readonly moves: Moves) {
    this.#grid.addEventListener("keydown", (event) => this.#press(event));
  }

  /** How often each outcome occurs, for a screen reader. */
  get summary(): string {
    const labels = settingsOf(this.moves.inputs)
      .map((setting) => this.moves.outcomes.at(setting)?.label ?? "not tried");
    return [...new Set(labels)].map((label) => `${labels.filter((each) => each === label).length} ${label}`).join(", ");
  }

  focus(): void {
    this.#cells.find(({ tabIndex }) => tabIndex === 0)?.focus({ preventScroll: true });
  }

  render(hasGoal: boolean, hasBeenMet: boolean): void {
    const isPuzzle = hasGoal && !hasBeenMet;
    this.#grid.classList.toggle("with-goal", hasGoal);
    const { inputs, outcomes, isSweeping } = this.moves;
    const findings = settingsOf(inputs).map((setting) => outcomes.at(setting));
    const tried = findings.filter(Boolean).length;
    const isFull = tried === findings.length;
    setText(this.#tryAll, isSweeping ? "Stop" : isPuzzle && !isFull ? "Give up and try all" : "Try all");
    this.#tryAll.ariaDisabled = `${isFull}`;
    if (findings.length === 0) {
      this.root.className = "map too-large";
      this.#progress.textContent = `${sizeOf(inputs).toLocaleString("en")} settings are too many to try, because an `
        + `outcome map holds ${MAX_CELLS}. Give the sliders a larger step or a smaller range.`;
      return;
    }
    const others = inputs.slice(2).map((input) => nameOf(input)).join(", ");
    setText(this.#progress, `${tried} of ${findings.length} tried${others && ` at ${others}`}`);
    const axes = axesOf(inputs);
    // A grid has room for its labels, so only the symbols that don't speak for themselves need a legend there.
    const needsLegend = (finding?: Finding): boolean => finding?.kind === "lucky" || finding?.kind === "win";
    setText(this.#legend, legendOf(axes.down ? findings.filter(needsLegend) : findings));
    this.#layOut(axes, findings.length);
    this.#fill(axes, findings);
    // Most moves change no caption, and new ones are slow to lay out.
    const captioned = JSON.stringify([this.#shape, findings]);
    if (captioned === this.#captioned) return;
    this.#captioned = captioned;
    this.#captions.replaceChildren(...captionsOf(findings, axes.across.options.length));
  }

  #layOut(axes: Axes, size: number): void {
    const { across, down } = axes;
    const columns = across.options.length;
    const kind = !down ? "strip" : columns <= FEW_OPTIONS ? "beside" : "below";
    this.root.className = `map ${kind}${size / columns > 3 ? " dense" : ""}`;
    const { style } = this.root.parentElement!;
    style.setProperty("--across", `${columns}`);
    style.setProperty("--down", `${size / columns}`);
    style.setProperty("--controls", `${this.moves.inputs.length}`);
    const shape = JSON.stringify([across.name, across.options, down?.name, down?.options]);
    if (shape === this.#shape) return;
    this.#shape = shape;
    const hadFocus = this.#grid.matches(":focus-within");
    this.#cells = Array.from({ length: size }, (_, index) =>
      place(button("", () => this.#select(index)), Math.floor(index / columns), index % columns));
    this.#grid.replaceChildren(...headingsOf(axes), ...this.#cells, this.#captions);
    if (hadFocus) this.#cells[currentOf(axes)]!.focus();
  }

  #fill(axes: Axes, findings: (Finding | undefined)[]): void {
    const { across, down } = axes;
    const columns = across.options.length;
    this.#cells.forEach((cell, index) => {
      const [finding, isCurrent] = [findings[index], index === currentOf(axes)];
      const setting = (down ? `${nameOf(down, Math.floor(index / columns))}, ` : "") + nameOf(across, index % columns);
      const goal = finding?.kind === "win" ? ", meets the goal" : "";
      cell.title = cell.ariaLabel = `${setting}: ${finding ? describe(finding) : "not tried"}${goal}`;
      cell.className = `setting ${finding?.kind ?? "untried"}`;
      cell.ariaCurrent = isCurrent ? "true" : null;
      cell.tabIndex = isCurrent ? 0 : -1;
    });
  }

  #select(index: number): void {
    this.#cells[index]!.focus();
    void this.moves.select(settingsOf(this.moves.inputs)[index]!);
  }

  #press(event: KeyboardEvent): void {
    const axes = axesOf(this.moves.inputs);
    const [column, last] = [axes.across.value, axes.across.options.length - 1];
    const distance = {
      ArrowLeft: column > 0 ? -1 : 0, ArrowRight: column < last ? 1 : 0,
      ArrowUp: -last - 1, ArrowDown: last + 1, Home: -column, End: last - column,
    }[event.key];
    if (distance === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    if (this.#cells[currentOf(axes) + distance]) this.#select(currentOf(axes) + distance);
  }
}

const currentOf = ({ across, down }: Axes): number => (down?.value ?? 0) * across.options.length + across.value;

function headingsOf({ across, down }: Axes): HTMLElement[] {
  const heading = (className: string, text: string): HTMLElement =>
    element("span", { className: `heading ${className}`, ariaHidden: "true" }, text);
  const isFew = across.options.length <= FEW_OPTIONS;
  // A choice's options speak for themselves, unless both axes have them. A long name is given only once.
  const needsName = (axis: ControlInput): boolean => axis.kind !== "choice" || across.options[0] === down?.options[0];
  const labelOf = (axis: ControlInput, index: number): string =>
    needsName(axis) && (index === 0 || axis.name.length < 4) ? nameOf(axis, index) : axis.options[index]!;
  const longest = Math.max(...across.options.map(({ length }) => length));
  const every = isFew ? 1 : Math.ceil(across.options.length * (longest + 1) / HEADING_ROOM);
  const tops = across.options.map((label, index) => isFew
    ? heading("top", down ? labelOf(across, index) : label)
    : heading(index % (2 * every) === 0 ? "tick" : "tick minor", label));
  return [
    ...tops.map((top, index) => place(top, -1, index)).filter((_, index) => index % every === 0),
    ...down?.options.map((_, index) => place(heading("side", labelOf(down, index)), index, -1)) ?? [],
  ];
}

function captionsOf(findings: (Finding | undefined)[], columns: number): HTMLElement[] {
  // A small grid has room for a label in every cell.
  const shares = columns > FEW_OPTIONS || columns === findings.length;
  const keys = findings.map((finding, index) => finding && shares ? `${finding.kind} ${describe(finding)}` : index);
  const starts = [...keys.keys()].filter((index) => index % columns === 0 || keys[index] !== keys[index - 1]);
  return starts.map((start, next) => {
    const finding = findings[start];
    const caption = element("span", { className: `caption ${finding?.kind ?? "untried"}` }, ...!finding ? ["?"] : [
      element("b", {}, SYMBOLS[finding.kind] ?? "", element("span", {}, ` ${finding.label}`)),
      element("small", {}, finding.detail ?? ""),
    ]);
    return place(caption, Math.floor(start / columns), start % columns, (starts[next + 1] ?? keys.length) - start);
  });
}
