// Judges a saved guess against the book's answer. It never looks at an output, which the reader's edits may change.
import type { PredictionAnswer } from "../contract";

export type Verdict = "exact" | "close" | "wrong";

/** By the singular. */
const SYMBOLS = new Map(Object.entries({
  millisecond: "ms", second: "s", sec: "s", minute: "min", min: "min", euro: "€", eur: "€",
}));

/**
 * Returns the text to save for a guess. It starts with the answer's own question, if there is one, so a guess that
 * was saved for a different question, such as in an earlier release, is never judged against this one.
 */
export function toSaved(guess: string, answer: PredictionAnswer | undefined): string {
  if (!guess || !answer?.question) return guess;
  const isBareNumber = answer.number !== undefined && parseNumber(guess, undefined) !== undefined;
  return `${answer.question} ${isBareNumber ? withUnit(guess, answer.unit) : guess}`;
}

/**
 * Finds the key under which a prediction's guess is saved. That is its cell's, unless an earlier edition asked the
 * same question at another cell.
 * @param questions The question of each prediction in the chapter, by its cell's key.
 * @param saved The chapter's saved guesses, by key.
 */
export function keyOfGuess(
  key: string, questions: ReadonlyMap<string, string | undefined>, saved: Record<string, string | undefined>,
): string {
  const question = questions.get(key);
  const answersIt = (other: string): boolean => Boolean(question && saved[other]?.startsWith(`${question} `));
  if (answersIt(key)) return key;
  return Object.keys(saved).find((other) => answersIt(other) && questions.get(other) !== question) ?? key;
}

/** Returns undefined for a guess that is neither one of the choices nor a single number in the answer's unit. */
export function judge(saved: string, answer: PredictionAnswer, choices: string[]): Verdict | undefined {
  const question = answer.question ?? "";
  if (!saved.startsWith(question)) return undefined;
  const guess = saved.slice(question.length);
  if (answer.number === undefined) {
    const picked = choices.find((choice) => normalize(choice) === normalize(guess));
    if (picked === undefined) return undefined;
    return picked === answer.choice ? "exact" : "wrong";
  }

  const number = parseNumber(guess, answer.unit);
  if (number === undefined) return undefined;
  if (number === answer.number) return "exact";
  // Without the margin, rounding errors would put 3.1 more than 0.5 away from 2.6.
  return Math.abs(number - answer.number) <= (answer.tolerance ?? 0) + 1e-9 ? "close" : "wrong";
}

export function describe(answer: PredictionAnswer): string {
  return answer.number === undefined ? answer.choice ?? "" : withUnit(answer.number.toLocaleString("en-US"), answer.unit);
}

function withUnit(number: string, unit: string | undefined): string {
  if (!unit) return number;
  return unit === "%" ? `${number}%` : `${number} ${unit}`;
}

function normalize(text: string): string {
  return text.toLowerCase().replace(/\s/g, "").replace(/[.!]$/, "");
}

/** Gives the usual spellings of a unit one form, such as "90 percent" and "90%", or "pages per second" and "pages/s". */
function unitOf(text: string): string {
  const words = text.toLowerCase().replace(/per\s?cent/, "%").replace(/\b(per|a)\s/, "/");
  return normalize(words.replace(/[a-z€]+/g, (word) => SYMBOLS.get(word.replace(/s$/, "")) ?? word));
}

/** Accepts "about 5,000 ms". It rejects "2,6", where the comma isn't a thousands separator. */
function parseNumber(text: string, unit: string | undefined): number | undefined {
  const pattern = /^(?:about|around|roughly|[~≈])?\s*(-?(?:[1-9]\d{0,2}(?:,\d{3})+|\d+|(?=\.))(?:\.\d+)?)(.*)$/i;
  const [, digits = "", rest = ""] = pattern.exec(text.trim()) ?? [];
  const hasOtherWords = normalize(rest) !== "" && unitOf(rest) !== unitOf(unit ?? "");
  return !/\d/.test(digits) || hasOtherWords ? undefined : Number(digits.replaceAll(",", ""));
}
