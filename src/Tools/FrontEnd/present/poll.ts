// Leads the room through a prediction or question: vote, discuss, vote again, run, explain.
import type { PredictionAnswer, QuestionData } from "../contract";
import { type Content, element, required } from "../dom";
import { describe, judge, toSaved } from "../shared/verdict";
import type { Memory } from "./memory";
import type { Beats } from "./model";
import { Tally } from "./tally";

const INSTRUCTIONS = {
  vote: "Decide on your own, then raise your hand.",
  discuss: "Find someone who disagrees, and try to convince each other.",
  revote: "Vote again. You may change your mind.",
  compare: "Here is how the room voted.",
  explain: "",
};

type Phase = keyof typeof INSTRUCTIONS;

/** A question without options gets this many rows for the room's own guesses. */
const OPEN_ROWS = 4;

interface Option {
  /** What its vote fields are called, such as "A". */
  name: string;
  label: Content[];
  /** Undefined if it can't be judged. */
  isRight(): boolean | undefined;
  explanation?: Element;
}

interface Ballot {
  /** What its votes are kept under. It changes with the options, so that old votes don't count for new ones. */
  key: string;
  question: Content[];
  options: Option[];
  /** The right answer, for when it may not be among the options. */
  answer?: string | undefined;
  hasAnswer: boolean;
  hasRun: boolean;
}

class Poll {
  readonly root = element("div", { className: "poll" });
  readonly hasAnswer: boolean;
  readonly explaining: Beats;

  readonly #ballot: Ballot;
  readonly #tally: Tally;
  readonly #stages: Map<Phase | "run", HTMLElement>;
  readonly #instruction = element("p", { className: "instruction", role: "status" });

  constructor(ballot: Ballot, memory: Memory) {
    const { key, question, options, hasRun, hasAnswer } = this.#ballot = ballot;
    this.hasAnswer = hasAnswer;
    this.#tally = new Tally(options);
    this.#tally.typed = memory.votesOn(key);
    this.root.addEventListener("input", () => memory.saveVotes(key, this.#tally.typed));
    const names = { vote: "Vote", discuss: "Discuss", revote: "Vote again", run: "Run", explain: "Explain" };
    this.#stages = new Map(Object.entries(names).filter(([key]) => hasRun || key !== "run")
      .map(([key, name]) => [key as Phase | "run", element("li", {}, name)]));
    const stages = element("ol", { className: "stages" }, ...this.#stages.values());
    this.root.append(element("div", { className: "asked" }, ...question), this.#tally.root,
      element("div", { className: "poll-status" }, this.#instruction, stages));
    // The right option's explanation comes first.
    const explained = options.filter(({ explanation }) => explanation)
      .sort((first, second) => Number(second.isRight()) - Number(first.isRight()));
    this.explaining = { count: Math.max(1, explained.length), show: (index) => this.#explain(explained[index]) };
    this.#enter("vote");
  }

  get voting(): Beats {
    const phases: Phase[] = ["vote", "discuss", "revote", ...this.#tally.hasVotes ? ["compare" as const] : []];
    return { count: phases.length, aloneFrom: 3, show: (index) => this.#enter(phases[index]!) };
  }

  #enter(phase: Phase): void {
    this.root.dataset.phase = phase;
    for (const [key, item] of this.#stages) {
      item.ariaCurrent = key === (phase === "compare" ? "revote" : phase) ? "step" : null;
    }
    this.#instruction.replaceChildren(INSTRUCTIONS[phase]);
    if (phase === "vote" || phase === "revote") this.#tally.ask(phase === "vote" ? 0 : 1);
    else this.#tally.show({ votes: phase !== "discuss", verdicts: phase === "explain" });
  }

  #explain(option: Option | undefined): void {
    this.#enter("explain");
    const { answer } = this.#ballot;
    if (option) this.#instruction.append(...option.explanation!.cloneNode(true).childNodes);
    else if (answer) this.#instruction.append("The answer: ", element("strong", {}, answer), element(
      "span", { className: "if-edited" }, " This refers to the original code, without your edits."));
  }
}

const letterOf = (index: number): string => String.fromCharCode("A".charCodeAt(0) + index);

/** Puts a poll in the place of a prediction's form. */
export function predictionPoll(form: HTMLFormElement, memory: Memory): Poll {
  const answer = form.dataset.answer ? JSON.parse(form.dataset.answer) as PredictionAnswer : undefined;
  const choices = [...form.querySelectorAll<HTMLElement>("[data-choice]")].map(({ dataset }) => dataset.choice!);
  const isRight = (guess: string): boolean | undefined => {
    const verdict = answer && judge(toSaved(guess, answer), answer, choices);
    return verdict && verdict !== "wrong";
  };
  const choice = (text: string, index: number): Option => ({
    name: letterOf(index), label: [element("strong", {}, `${letterOf(index)}.`), ` ${text}`], isRight: () => isRight(text),
  });
  // Ranges to choose from would hint at a number, so the room supplies the options.
  const open = (_: unknown, index: number): Option => {
    const name = `guess ${index + 1}`;
    const placeholder = index > 0 ? "Another guess" : `A guess${answer?.unit ? `, in ${answer.unit}` : ""}`;
    const input = element("input", { ariaLabel: `Guess ${index + 1}`, placeholder, maxLength: 60, autocomplete: "off" });
    return { name, label: [input], isRight: () => isRight(input.value.trim()) };
  };
  const poll = new Poll({
    key: JSON.stringify([form.parentElement!.dataset.key, answer?.question, ...choices]),
    // Without a question of its own, the label repeats the prompt above it.
    question: [element("p", { className: answer?.question ? "" : "repeated" }, ...required(form, "label").childNodes)],
    options: choices.length > 0 ? choices.map(choice) : Array.from({ length: OPEN_ROWS }, open),
    answer: answer && describe(answer),
    hasAnswer: answer !== undefined,
    hasRun: true,
  }, memory);
  form.replaceWith(poll.root);
  return poll;
}

/** Turns a multiple-choice question into a poll. */
export function questionPoll(root: HTMLElement, memory: Memory): Poll {
  const { key, revision, right } = JSON.parse(root.dataset.question!) as QuestionData;
  const list = required(root, ":scope > .options");
  const explanations = required(root, ".explanations").children;
  const children = [...root.children];
  const options = [...list.children].map((item, index): Option => ({
    name: letterOf(index), label: [...item.childNodes], isRight: () => index === right, explanation: explanations[index]!,
  }));
  const question = children.slice(0, children.indexOf(list));
  const poll = new Poll({ key: `${key} ${revision}`, question, options, hasAnswer: true, hasRun: false }, memory);
  root.replaceChildren(poll.root);
  return poll;
}
