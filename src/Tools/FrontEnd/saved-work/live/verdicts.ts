// Keeps each exercise's last verdict, so that a reload doesn't bring back the book's "Not solved yet".
import type { ExerciseSummary } from "../../contract";
import { element } from "../../dom";
import type { LiveCell } from "../../live/cell";
import type { Notebook } from "../../live/notebook";
import { withoutReplay } from "../../shared/debugger/replay";
import type { SavedResult } from "../data/store";
import { nameOf } from "../page/progress";
import type { Session } from "./session";

/** Enough for a verdict with a timeline and a map. */
const MAX_SAVED_CHARACTERS = 100_000;
const TRUNCATED = '<pre class="stream">Some output was too long to save. Run the cell to see it.</pre>';
const VERDICT = '[role="status"]';

export function keepVerdicts(notebook: Notebook, session: Session, exercises: readonly ExerciseSummary[]): void {
  for (const exercise of exercises) {
    const cell = notebook.cells.find(({ key }) => key === exercise.cell);
    if (cell) keepVerdict(notebook, session, exercise, cell);
  }
}

function keepVerdict(notebook: Notebook, session: Session, exercise: ExerciseSummary, cell: LiveCell): void {
  const wanted = (): SavedResult | "solved" | "original" => {
    const saved = session.store.result(session.page, cell.key);
    // While the reader revises an answer, the verdict of the last attempt stays and is marked as out of date.
    const isEarlierAttempt = cell.isEdited && saved?.provenance.hash !== cell.data?.hash;
    const isSolved = session.store.solved.includes(exercise.id);
    const applies = saved && (saved.provenance.hash === cell.hash || isEarlierAttempt);
    if (applies && !(isSolved && hasLostVerdict(saved))) return saved;
    return isSolved ? "solved" : "original";
  };
  let shown = JSON.stringify("original");
  // The saved copy may be evicted or shortened, but a result from this visit stays until the code changes.
  let ranWith: string | undefined;

  notebook.on("result", (ran, { html, provenance }) => {
    if (ran !== cell) return;
    const inputs = notebook.findingsUpTo(cell);
    session.store.saveResult(session.page, cell.key, { html: bounded(html.map(withoutReplay)), provenance, inputs });
    shown = JSON.stringify(wanted());
    ranWith = provenance.hash;
  });
  session.onRefresh(() => {
    const verdict = wanted();
    if (JSON.stringify(verdict) === shown || ranWith === cell.hash || cell.outputs.ariaBusy) return;
    shown = JSON.stringify(verdict);
    ranWith = undefined;
    if (verdict === "original") return notebook.restoreOriginal(cell);
    if (verdict === "solved") return notebook.replaceResult(cell, solvedEarlier(exercise));
    for (const input of verdict.inputs) notebook.learn(input);
    notebook.restoreResult(cell, verdict.html, verdict.provenance);
  });
}

function hasLostVerdict({ html }: SavedResult): boolean {
  return html.includes(TRUNCATED) && !html.some(verdictIn);
}

/** An output's verdict without the diagram and the log that follow it. Empty if it has none. */
function verdictIn(output: string): string {
  const verdict = element("template", { innerHTML: output }).content.querySelector(VERDICT);
  return verdict ? element("div", { className: "out-html" }, verdict).outerHTML : "";
}

/** The outputs that fit, preferring the last ones because the verdict comes last. */
function bounded(html: readonly string[]): string[] {
  let room = MAX_SAVED_CHARACTERS;
  const kept: string[] = [];
  for (const output of html.toReversed()) {
    const part = output.length > room ? verdictIn(output) : output;
    if (part === "" || part.length > room) continue;
    room -= part.length;
    kept.unshift(part);
  }
  return kept.join("") === html.join("") ? kept : [...kept, TRUNCATED];
}

function solvedEarlier(exercise: ExerciseSummary): HTMLElement {
  return element("div", { className: "out-html" }, element("div", { className: "solved-earlier", role: "status" },
    element("strong", {}, "✔ Solved earlier"), `: ${nameOf(exercise)}`,
    element("div", {}, "Run the cell to check the code that is in it now.")));
}
