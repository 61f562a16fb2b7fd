// Keeps the output of a chapter's progress cell in step with the saved progress, without the engine.
import type { ExerciseSummary, WorkData } from "../../contract";
import { element } from "../../dom";
import type { Store } from "../data/store";
import { describeEarlierTick, hasTick } from "../data/tick";

export function showChapterProgress(store: Store, page: string, work: WorkData): void {
  const { progress, exercises, earlierTicks = [] } = work;
  const outputs = progress && document.querySelector(`.cell[data-key="${CSS.escape(progress.cell)}"] > .outputs`);
  if (!outputs) return;

  // An earlier tick may rest on exercises that the chapter no longer has.
  const counted = [...exercises.map(({ id }) => id), ...earlierTicks.flat()];
  // The book's own output is right while nothing is solved.
  let shown = "";
  const render = (): void => {
    const solved = counted.filter((id) => store.solved.includes(id));
    const state = solved.join();
    if (state === shown || outputs.ariaBusy || store.cell(page, progress.cell).edit?.base) return;
    shown = state;
    const list = listOf(progress.title, work, solved);
    outputs.replaceChildren(element("div", { className: "out-html" }, list));
  };
  store.onChange(render);
  render();
}

/** A challenge's stages are numbered in order. An exercise's number is only its ID, so it isn't shown. */
export function nameOf({ id, title }: ExerciseSummary): string {
  return id.startsWith("C") ? `${id} ${title}` : title;
}

/** The same as ChapterProgress in C#, with links. */
function listOf(chapter: string, { exercises, earlierTicks = [] }: WorkData, solved: string[]): HTMLElement {
  const core = exercises.filter(({ isOptional }) => !isOptional);
  const optional = exercises.filter(({ isOptional }) => isOptional);
  const count = core.filter(({ id }) => solved.includes(id)).length;
  const isTicked = hasTick(core.map(({ id }) => id), earlierTicks, solved);
  const kind = optional.length > 0 ? "core " : "";
  const summary = isTicked && count < core.length
    ? describeEarlierTick(core.length - count)
    : `${count} of ${core.length} ${kind}exercises solved`;
  const title = element("strong", {}, `${isTicked ? "✔ " : ""}${chapter}: ${summary}`);
  const list = (listed: ExerciseSummary[]): HTMLElement =>
    element("ul", {}, ...listed.map((exercise) => item(exercise, solved.includes(exercise.id))));
  const deeper = optional.length > 0 ? ["Going deeper (optional):", list(optional)] : [];
  return element("div", {}, title, list(core), ...deeper);
}

function item(exercise: ExerciseSummary, isSolved: boolean): HTMLElement {
  const link = element("a", { href: `#${exercise.anchor}` }, nameOf(exercise));
  return element("li", {}, isSolved ? "✔ " : "○ ", link, isSolved ? " (solved)" : " (not solved yet)");
}
