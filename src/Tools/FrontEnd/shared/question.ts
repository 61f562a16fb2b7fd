// Turns a multiple-choice question's lists into buttons with feedback. The folded answer stays for printing.
import type { QuestionData } from "../contract";
import { button, element, required } from "../dom";
import { mergePicks } from "../saved-work/data/answers";

interface Option {
  item: HTMLElement;
  choose: HTMLButtonElement;
  feedback: HTMLElement;
}

/** Where a question keeps the indexes of the options that the reader has tried. */
export interface Picks {
  read(question: QuestionData): number[];
  write(picks: number[], question: QuestionData): void;
}

const ARROWS: Record<string, number> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

export class Question {
  readonly #data: QuestionData;
  readonly #saved: Picks;
  readonly #options: Option[];
  readonly #answer: HTMLDetailsElement;
  readonly #clear = button("", () => this.#toggleAnswer(), { className: "clear-answer" });
  #clearedPicks: number[] = [];

  constructor(root: HTMLElement, saved: Picks) {
    this.#saved = saved;
    this.#data = dataOf(root);
    this.#answer = required(root, ":scope > details:has(> .explanations)");
    const explanations = required(this.#answer, ".explanations").children;
    const items = [...root.querySelectorAll<HTMLElement>(":scope > .options > li")];
    this.#options = items.map((item, index) => this.#addOption(item, explanations[index]!, index));
    root.append(this.#clear);
    root.role = "group";
    root.setAttribute("aria-labelledby", root.firstElementChild!.id ||= this.#data.key);
    root.classList.add("interactive");
  }

  render(): void {
    const picks = this.#picks;
    const isSolved = picks.includes(this.#data.right);
    this.#options.forEach(({ item, choose, feedback }, index) => {
      const isPicked = picks.includes(index);
      item.classList.toggle("right", isPicked && index === this.#data.right);
      item.classList.toggle("wrong", isPicked && index !== this.#data.right);
      choose.ariaPressed = String(isPicked);
      feedback.hidden = !isPicked && !isSolved;
      required(feedback, ".retry").hidden = isSolved;
    });
    this.#answer.open = isSolved;
    const canBringBack = picks.length === 0 && this.#clearedPicks.length > 0;
    this.#clear.textContent = canBringBack ? "Bring back my answer" : "Clear my answer";
    this.#clear.hidden = !isSolved && !canBringBack;
  }

  get #picks(): number[] {
    return this.#saved.read(this.#data);
  }

  set #picks(picks: number[]) {
    this.#saved.write(picks, this.#data);
    this.render();
  }

  #addOption(item: HTMLElement, explanation: Element, index: number): Option {
    const choose = button("", () => this.#pick(index), { className: "option" });
    choose.append(...item.childNodes);
    choose.addEventListener("keydown", (event) => this.#moveFocus(event, index));
    const retry = element("span", { className: "retry" }, " Try another option.");
    const text = explanation.cloneNode(true).childNodes;
    const feedback = element("div", { className: "feedback", tabIndex: -1 }, ...text, retry);
    item.append(choose, feedback);
    return { item, choose, feedback };
  }

  /** The options look like radio buttons, but an arrow key doesn't pick one, because only the first try counts. */
  #moveFocus(event: KeyboardEvent, index: number): void {
    const step = ARROWS[event.key];
    if (!step || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    this.#options.at((index + step) % this.#options.length)!.choose.focus();
  }

  #pick(index: number): void {
    if (!this.#picks.includes(this.#data.right)) this.#picks = mergePicks(this.#picks, [index]);
    // A screen reader continues with the explanation, and Tab with the next option.
    this.#options[index]!.feedback.focus();
  }

  /** The button keeps the focus, so pressing it twice loses nothing and picks nothing. */
  #toggleAnswer(): void {
    const picks = this.#picks;
    const next = picks.length === 0 ? this.#clearedPicks : [];
    this.#clearedPicks = picks;
    this.#picks = next;
  }
}

export function dataOf(root: HTMLElement): QuestionData {
  return JSON.parse(root.dataset.question!) as QuestionData;
}
