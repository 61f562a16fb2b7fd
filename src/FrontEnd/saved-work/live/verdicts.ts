// Keeps each exercise's last verdict, so that a reload doesn't bring back the book's "Not solved yet".
import type { ExerciseSummary } from "../../contract";
import { element } from "../../dom";
import type { LiveCell } from "../../live/cell";
import type { Notebook, Provenance } from "../../live/notebook";
import { withoutReplay } from "../../shared/debugger/replay";
import type { SavedResult } from "../data/store";
import { nameOf } from "../page/progress";
import type { Session } from "./session";

const MAX_SAVED_CHARACTERS = 20_000;
const TRUNCATED = '<pre class="stream">Some output was too long to save. Run the cell to see it.</pre>';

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
    if (saved && (saved.provenance.hash === cell.hash || isEarlierAttempt)) return saved;
    return session.store.solved.includes(exercise.id) ? "solved" : "original";
  };
  let shown = JSON.stringify("original");
  // The saved copy may be evicted or shortened, but a result from this visit stays until the code changes.
  let ranWith: string | undefined;

  notebook.on("result", (ran, { html, provenance }) => {
    if (ran !== cell) return;
    const inputs = inputsOf(notebook, cell);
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

function inputsOf(notebook: Notebook, cell: LiveCell): Provenance[] {
  return [...notebook.nodeOf(cell).needs].flatMap((node) => {
    const mutates = notebook.mutationsOf(node);
    const { signature, hash, symbols } = node;
    return mutates ? [{ signature, hash, symbols, mutates: [...mutates] }] : [];
  });
}

/** The outputs that fit, preferring the last ones because the verdict comes last. */
function bounded(html: readonly string[]): string[] {
  let room = MAX_SAVED_CHARACTERS;
  const kept: string[] = [];
  for (const output of html.toReversed()) {
    if (output.length > room) continue;
    room -= output.length;
    kept.unshift(output);
  }
  return kept.length < html.length ? [TRUNCATED, ...kept] : kept;
}

function solvedEarlier(exercise: ExerciseSummary): HTMLElement {
  return element("div", { className: "out-html" }, element("div", { className: "solved-earlier", role: "status" },
    element("strong", {}, "✔ Solved earlier"), `: ${nameOf(exercise)}`,
    element("div", {}, "Run the cell to check the code that is in it now.")));
}
