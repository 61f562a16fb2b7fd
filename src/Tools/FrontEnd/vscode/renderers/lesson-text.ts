// Gives a lesson's text the folds and the help that a chapter's text gets from `init` and from the course's outline.
import { element } from "../../dom";

/** Folds everything above the first heading or further prediction. */
export function foldAnswer(text: HTMLElement): void {
  const parts = [...text.children];
  const end = parts.findIndex((part) => part.matches("h1, h2, h3, h4, h5, h6, .predict"));
  const answer = end < 0 ? parts : parts.slice(0, end);
  const summary = element("summary", {}, "Run the cell above, then open the explanation");
  if (answer.length > 0) text.prepend(element("details", {}, summary, ...answer));
}

export function foldExplanation(text: HTMLElement): void {
  if (text.querySelector(":scope > .explanation")) return;
  const summary = element("summary", {}, "Show the explanation");
  text.append(element("details", { className: "explanation" }, summary, ...text.children));
}

/** Replaces an exercise's folds with what ExerciseHelp.cs renders. Returns undefined if there are none. */
export function collectHelp(text: HTMLElement): HTMLElement | undefined {
  const [hints, [solution]] = [takeFolds(text, "Hint"), takeFolds(text, "Solution")];
  if (hints.length === 0 && !solution) return undefined;
  const help = element("div", { className: "exercise-help", role: "group", ariaLabel: "Help with the exercise" });
  for (const [index, hint] of hints.entries()) {
    const label = element("strong", {}, `Hint ${index + 1} of ${hints.length}`);
    help.append(element("div", { className: "hint lesson-hint", hidden: true }, label, ...hint));
  }
  if (solution) help.append(element("div", { className: "solution", hidden: true }, ...solution));
  return text.appendChild(help);
}

function takeFolds(text: HTMLElement, label: string): Node[][] {
  const summaries = [...text.querySelectorAll("details > summary")];
  return summaries.filter((summary) => summary.textContent.trim().startsWith(label)).map((summary) => {
    const fold = summary.parentElement!;
    fold.remove();
    summary.remove();
    return [...fold.childNodes];
  });
}
