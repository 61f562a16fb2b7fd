import assert from "node:assert/strict";
import { test } from "node:test";
import type { PredictionAnswer } from "../contract";
import { describe, judge, keyOfGuess, toSaved } from "../shared/verdict";

const choices = ["1 left", "sold out", "an error"];
const latency = { question: "How long?", number: 5200, tolerance: 800, unit: "ms" };

const judgeNew = (guess: string, answer: PredictionAnswer) => judge(toSaved(guess, answer), answer, choices);

void test("a choice is judged whether it was picked or typed", () => {
  for (const answer of [{ choice: "1 left" }, { choice: "1 left", question: "What does Bob get?" }]) {
    const guesses = ["1 left", " 1 Left.", "sold out", "not sold out", "1"];
    assert.deepEqual(guesses.map((guess) => judgeNew(guess, answer)), ["exact", "exact", "wrong", undefined, undefined]);
  }
});

void test("a number is judged with its tolerance", () => {
  const guesses = ["5200", "5,200 ms", "about 6000ms", "~4400", "6001", "4399.9", "0", "-5200", ".5"];
  assert.deepEqual(
    guesses.map((guess) => judgeNew(guess, latency)),
    ["exact", "exact", "close", "close", "wrong", "wrong", "wrong", "wrong", "wrong"]);
  assert.equal(judgeNew("0.4", { number: 0.3, tolerance: 0.1 }), "close");
  assert.equal(judgeNew("9", { number: 8 }), "wrong");
});

void test("a unit may be spelled out", () => {
  const spellings = {
    "%": ["90 percent", "90 per cent", "90 Percent."], ms: ["90 milliseconds"], s: ["90 seconds", "90sec"],
    minutes: ["90 min"], euros: ["90 €", "90 euro"], "pages/s": ["90 pages per second", "90 pages a second"],
  };
  for (const [unit, guesses] of Object.entries(spellings)) {
    for (const guess of guesses) assert.equal(judgeNew(guess, { number: 90, unit }), "exact", guess);
  }
  for (const guess of ["5200 seconds", "5200 percent", "5200 minutes"]) {
    assert.equal(judgeNew(guess, latency), undefined, guess);
  }
});

void test("text that isn't a single number in the answer's unit gets no verdict", () => {
  for (const guess of ["5 s", "5,2", "0,520", "4000 to 6000", "less than 9000", "5k", "many", ".", "-", "ms"]) {
    assert.equal(judgeNew(guess, latency), undefined, guess);
  }
});

void test("a guess that was saved for other choices or another question gets no verdict", () => {
  assert.equal(judge("the old value", { choice: "1 left" }, choices), undefined);
  assert.equal(judge("450", { question: "What percentage is missing?", number: 10, unit: "%" }, []), undefined);
  assert.equal(judge("no", { question: "Is it safe?", choice: "yes" }, ["yes", "no"]), undefined);
  assert.equal(judge("How many? 5200", latency, []), undefined);
});

void test("a saved guess has its question and unit, and a skipped one stays empty", () => {
  assert.deepEqual(["5000", "5 s", ""].map((guess) => toSaved(guess, latency)), ["How long? 5000 ms", "How long? 5 s", ""]);
  assert.equal(toSaved("anything", undefined), "anything");
  assert.deepEqual([latency, { number: 0, unit: "%" }, { choice: "no" }].map(describe), ["5,200 ms", "0%", "no"]);
});

test("a guess follows its question to another cell, but isn't shared by two cells that ask the same", () => {
  const questions = new Map([["new", "Who wins?"], ["first", "How many?"], ["second", "How many?"]]);
  const saved = { old: "Who wins? Ann", first: "How many? 2" };

  assert.deepEqual([...questions.keys()].map((key) => keyOfGuess(key, questions, saved)), ["old", "first", "second"]);
  assert.equal(keyOfGuess("new", questions, { ...saved, new: "Who wins? Bob" }), "new");
});
