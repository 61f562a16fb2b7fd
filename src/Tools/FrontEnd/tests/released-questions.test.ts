// Compares every released notebook with today's, because a reader's work is saved under the IDs of its cells.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import type { PredictionAnswer } from "../contract";
import { type NotebookCell, notebookWithWork } from "../saved-work/data/download";
import { keyOfGuess, toSaved } from "../shared/verdict";
import type { CellAnswer } from "../vscode/extension/answers";
import { readSample, releasesWith, SAMPLES } from "./work-storage";

const REPOSITORY = new URL("../../../../", import.meta.url);
const PROMPT = /^\*\*Predict\.\*\*.*/gm;

type Cell = NotebookCell & { id: string; metadata: { answer?: PredictionAnswer } };
type Answers = Record<string, CellAnswer>;

interface Notebook {
  name: string;
  released: Cell[];
  current: Cell[];
}

/** A prediction or a multiple-choice question, with the texts that it can be recognized by. */
interface Question {
  cell: Cell;
  texts: string[];
}

const cellsOf = (json: string): Cell[] => (JSON.parse(json) as { cells: Cell[] }).cells;
const sourceOf = ({ source }: NotebookCell): string => [source].flat().join("");

function notebooksOf(commit: string): Notebook[] {
  const isRead = (name: string): boolean => /^notebooks\/(?!.*solutions\/).*\.ipynb$/.test(name);
  const files = unzipSync(readFileSync(new URL(`${commit}.zip`, SAMPLES)), { filter: ({ name }) => isRead(name) });
  return Object.entries(files).filter(([name]) => existsSync(new URL(name, REPOSITORY))).map(([name, bytes]) => ({
    name,
    released: cellsOf(strFromU8(bytes)),
    current: cellsOf(readFileSync(new URL(name, REPOSITORY), "utf8")),
  }));
}

function predictionsIn(cells: Cell[]): Question[] {
  return cells.flatMap((cell, index) => {
    if (!cell.metadata.answer) return [];
    const prompt = cells.slice(0, index).flatMap((above) => sourceOf(above).match(PROMPT) ?? []).at(-1);
    return [{ cell, texts: [cell.metadata.answer.question ?? [], prompt ?? []].flat() }];
  });
}

function questionsIn(cells: Cell[]): Map<string, string | undefined> {
  return new Map(predictionsIn(cells).map(({ cell }) => [cell.id, cell.metadata.answer!.question]));
}

function quizIn(cells: Cell[]): Question[] {
  return cells.filter(({ id }) => id.startsWith("q-")).map((cell) => {
    const stem = /^\*\*Question\s\d+\.\*\*(.*)/m.exec(sourceOf(cell))?.[1];
    const options = sourceOf(cell).match(/^- \*\*[A-D]\.\*\*.*/gm)?.join("\n");
    return { cell, texts: [stem ?? [], options ?? []].flat() };
  });
}

/** Pairs each released question with today's that have one of its texts, and leaves out those that are gone. */
function thatStay(released: Question[], current: Question[]): [Cell, Cell[]][] {
  return released.flatMap(({ cell, texts }) => {
    const same = current.filter((other) => other.texts.some((text) => texts.includes(text)));
    return same.length > 0 ? [[cell, same.map((other) => other.cell)]] : [];
  });
}

for (const commit of releasesWith("export")) {
  const notebooks = notebooksOf(commit);

  test(`each prediction that has stayed since release ${commit} shows its guess`, () => {
    const results = notebooks.flatMap(({ name, released, current }) => {
      const questions = questionsIn(current);
      return thatStay(predictionsIn(released), predictionsIn(current)).map(([old, same]) => {
        const saved = { [old.id]: toSaved("7", old.metadata.answer) };
        const isShown = same.some(({ id }) => keyOfGuess(id, questions, saved) === old.id);
        return { name: `${name} ${old.id}`, isShown };
      });
    });

    assert.ok(results.length > 0);
    const lost = results.filter(({ isShown }) => !isShown).map(({ name }) => name);
    assert.deepEqual(lost, [], `Keep the cell's ID or its answer's question: ${lost.join(", ")}`);
  });

  test(`each question that has stayed since release ${commit} has the ID that its answers are under`, () => {
    const moved = notebooks.flatMap(({ name, released, current }) => thatStay(quizIn(released), quizIn(current))
      .filter(([old, same]) => !same.some(({ id }) => id === old.id))
      .map(([old]) => `${name} ${old.id}`));

    assert.deepEqual(moved, []);
  });

  test(`an edit of any cell of release ${commit} is in today's download, whether or not the cell is`, () => {
    for (const { name, released, current } of notebooks) {
      const codeIn = (cells: Cell[]): Cell[] => cells.filter((cell) => cell.cell_type === "code");
      const work = new Map(codeIn(released).map((cell) =>
        [cell.id, { edit: { code: `Edited("${cell.id}");`, base: { hash: sourceOf(cell), code: sourceOf(cell) } } }]));
      const hashes = new Map(codeIn(current).map((cell) => [cell.id, sourceOf(cell)]));

      const download = notebookWithWork({ notebook: { cells: current }, hashes, tasks: [] }, work, []);

      const text = download.cells.map(sourceOf).join("\n");
      assert.deepEqual([...work.values()].filter(({ edit }) => !text.includes(edit.code)), [], name);
    }
  });
}

for (const commit of releasesWith("answers")) {
  test(`VS Code finds the guess about healing that release ${commit} stored, under either of its cells`, () => {
    const questions = questionsIn(cellsOf(readFileSync(new URL("notebooks/00-start-here.ipynb", REPOSITORY), "utf8")));
    const sample = JSON.parse(readSample(`${commit}.answers`)) as { notebooks: Record<string, Answers> };

    const found = Object.values(sample.notebooks).map((answers) => {
      const guesses = Object.fromEntries(Object.entries(answers).map(([key, { guess }]) => [key, guess]));
      const shown = guesses[keyOfGuess("heal-run", questions, guesses)];
      return { stored: guesses.heal ?? guesses["heal-run"], shown };
    });

    assert.ok(found.some(({ stored }) => stored !== undefined));
    for (const { stored, shown } of found) assert.equal(shown, stored);
  });
}
