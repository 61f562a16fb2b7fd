// Shows saved work that has no place in the chapter, such as an edit of a cell that the book no longer has.
import type { WorkData } from "../../contract";
import { type Content, element, required } from "../../dom";
import { keyOfGuess } from "../../shared/verdict";
import { editionOf } from "../data/dated-pages";
import type { CellWork } from "../data/model";
import type { Store } from "../data/store";
import { actions, addTopPanel, editView, readQuestions, renderIfChanged, workButton } from "../ui";
import { discardWork } from "../undoing";

const ID = "other-saved-work";

export function showLeftovers(store: Store, page: string, { tasks }: WorkData): void {
  const elements = [...document.querySelectorAll<HTMLElement>(".cell[data-key]")];
  const cells = new Set(elements.map((cell) => cell.dataset.key!));
  const questions = readQuestions();
  const showsGuess = (key: string): boolean => {
    const { guesses } = window.book.work;
    return [...questions.keys()].some((prediction) => keyOfGuess(prediction, questions, guesses) === key);
  };
  const anchors = new Set([...cells, ...tasks.map(({ key }) => key)]);

  const leftoverOf = (key: string, work: CellWork): CellWork => ({
    ...cells.has(key) || anchors.has(work.position?.after ?? "")
      ? {}
      : { edit: work.edit, alternatives: work.alternatives },
    ...work.guess === undefined || showsGuess(key) ? {} : { guess: work.guess },
    otherGuesses: work.otherGuesses,
  });
  const remove = (key: string, leftover: CellWork): void => store.update(page, key, (work) => {
    const cleared = Object.fromEntries(Object.keys(leftover).map((field) => [field, undefined]));
    return "edit" in leftover ? { guess: work.guess, ...cleared } : { ...work, ...cleared };
  });

  const section = element("section", { className: "leftovers", id: ID, ariaLabel: "Other saved work", tabIndex: -1 });
  required(document, "article").after(section);
  const pointer = addTopPanel("leftovers-pointer");
  const panelOf = (key: string, work: CellWork): HTMLElement => {
    const panel = element("div", { className: "work-panel" }, ...describe(key, work), actions(
      workButton("Delete", () => discardWork(store, "Deleted some other saved work", () => remove(key, work)))));
    panel.dataset.leftover = key;
    return panel;
  };
  const render = (): void => {
    const leftovers = [...store.cells(page)].map(([key, work]) => [key, leftoverOf(key, work)] as const)
      .filter(([, work]) => work.edit || work.alternatives || work.guess || work.otherGuesses);
    renderIfChanged(pointer, leftovers.length > 0, () => leftovers.length === 0 ? [] : [
      "Some of your saved work has no place in this edition of the chapter. ",
      element("a", { href: `#${ID}` }, "See it at the end of the page"), ".",
    ]);
    renderIfChanged(section, leftovers, () => leftovers.length === 0 ? [] : [
      element("h2", {}, "Other saved work"),
      ...leftovers.map(([key, work]) => panelOf(key, work)),
    ]);
  };
  store.onChange(render);
  render();
}

function describe(key: string, work: CellWork): Content[] {
  const edition = editionOf(key);
  const origin = edition ? `the edition of ${edition}` : "a cell that is no longer here";
  const { edit, alternatives = [], guess, otherGuesses = [] } = work;
  const line = (label: string, text = ""): HTMLElement => element("p", {}, element("strong", {}, label), ` ${text}`);
  return [
    ...[edit ?? [], alternatives].flat()
      .flatMap((version) => [line(`Your code from ${origin}`), ...editView(version)]),
    ...guess ? [line("Your guess for a question that is no longer here:", guess)] : [],
    ...otherGuesses.map((other) => line("Your guess from another tab or an import:", other)),
  ];
}
