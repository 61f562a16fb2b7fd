// Makes a page's multiple-choice questions interactive, and saves their answers.
import { followAnswers } from "../review/chapter-note";
import { dataOf, type Picks, Question } from "../shared/question";

export function addQuestions(): void {
  const roots = [...document.querySelectorAll<HTMLElement>(".question[data-question]")];
  if (roots.length === 0) return;
  const { store, page } = window.book.work;
  const core = roots.filter((root) => !root.closest(".deeper"));
  const afterAnswer = followAnswers(core.map((root) => dataOf(root).key), core.at(-1));
  const saved: Picks = {
    read: (question) => store.picks(page, question),
    write: (picks, question) => {
      store.savePicks(page, question, picks);
      afterAnswer();
    },
  };
  for (const root of roots) {
    const question = new Question(root, saved);
    store.onChange(() => question.render());
    question.render();
  }
}
