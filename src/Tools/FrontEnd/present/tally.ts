// A poll's options with the show of hands for each: fields while the room votes, and bars afterwards.
import { type Content, element } from "../dom";

interface Entry {
  name: string;
  label: Content[];
  isRight(): boolean | undefined;
}

interface Row {
  entry: Entry;
  item: HTMLElement;
  /** One for each round of voting. */
  fields: HTMLInputElement[];
  result: HTMLElement;
}

const ROUNDS = ["First vote", "Second vote"];

const handsIn = ({ value }: HTMLInputElement): number => Number(value) || 0;

export class Tally {
  readonly root = element("ul", { className: "tally" });
  readonly #rows: Row[];

  constructor(entries: Entry[]) {
    this.#rows = entries.map((entry) => {
      const fields = ROUNDS.map((round) => handsField(`${round} for ${entry.name}`));
      const result = element("div", { className: "result" });
      const item = element("li", {}, element("div", { className: "choice" }, ...entry.label), result);
      return { entry, item: this.root.appendChild(item), fields, result };
    });
  }

  get hasVotes(): boolean {
    return ROUNDS.some((_, round) => this.#total(round) > 0);
  }

  /** What the host has typed: each option's guess, if it is the room's own, and its hands. */
  get typed(): string[] {
    return this.#inputs.map(({ value }) => value);
  }

  set typed(values: string[]) {
    this.#inputs.forEach((input, index) => { input.value = values[index] ?? ""; });
  }

  get #inputs(): HTMLInputElement[] {
    return this.#rows.flatMap(({ item, fields }) =>
      [...item.querySelectorAll<HTMLInputElement>(".choice > input"), ...fields]);
  }

  /** Shows only this round's fields, so that the first vote doesn't sway the second. */
  ask(round: number): void {
    this.show({ votes: false, verdicts: false });
    for (const { result, fields } of this.#rows) result.append(fields[round]!);
    this.root.classList.add("asking");
  }

  show({ votes, verdicts }: { votes: boolean; verdicts: boolean }): void {
    this.root.classList.remove("asking");
    const rounds = [...ROUNDS.keys()].filter((round) => votes && this.#total(round) > 0);
    for (const { entry, item, fields, result } of this.#rows) {
      const isRight = verdicts && entry.isRight() === true;
      item.classList.toggle("right", isRight);
      result.replaceChildren(
        ...isRight ? [element("span", { className: "tick", role: "img", ariaLabel: "Right" }, "✔")] : [],
        element("div", {}, ...rounds.map((round) => this.#bar(round, handsIn(fields[round]!)))));
    }
  }

  #total(round: number): number {
    return this.#rows.reduce((sum, { fields }) => sum + handsIn(fields[round]!), 0);
  }

  #bar(round: number, hands: number): HTMLElement {
    const fill = element("i");
    fill.style.width = `${100 * hands / this.#total(round)}%`;
    return element("div", { className: `votes round-${round + 1}` },
      element("span", {}, ROUNDS[round]!), element("span", {}, fill), element("b", {}, `${hands}`));
  }
}

function handsField(ariaLabel: string): HTMLInputElement {
  const field = element("input", {
    className: "hands", ariaLabel, placeholder: "hands", inputMode: "numeric", maxLength: 3, autocomplete: "off",
  });
  field.addEventListener("input", () => { field.value = field.value.replace(/\D/g, ""); });
  return field;
}
