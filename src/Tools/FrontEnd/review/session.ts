// Asks the questions of one review, one at a time.
import { button, element, required } from "../dom";
import { dataOf, Question } from "../shared/question";
import type { Store } from "../saved-work/data/store";
import { today, whenNext } from "./chapters";
import { itemsOf, type ReviewItem, withAnswer } from "./schedule";

/** Resolves when the reader has moved on from the last question. */
export async function runReview(store: Store, panel: HTMLElement, items: readonly ReviewItem[]): Promise<void> {
  for (const [index, item] of items.entries()) {
    const title = `Question ${index + 1} of ${items.length}`;
    await ask(store, panel, item, title, index + 1 < items.length ? "Next question" : "Finish");
  }
}

/** Links to the section that explains a question. It opens in a new tab, so that the review keeps its place. */
export function experimentLink(item: ReviewItem): HTMLAnchorElement {
  const link = required<HTMLAnchorElement>(copyOf(item), ".experiment");
  link.search = "from=review";
  link.target = "_blank";
  link.append(element("span", { className: "offscreen" }, " (opens in a new tab)"));
  return link;
}

/** Replaces the panel's content, and moves the focus to the new heading if the old content had it. */
export function show(panel: HTMLElement, title: string, ...content: Node[]): void {
  const hadFocus = panel.contains(document.activeElement);
  const heading = element("h2", { tabIndex: -1 }, title);
  panel.replaceChildren(heading, ...content);
  if (hadFocus) heading.focus();
}

function ask(store: Store, panel: HTMLElement, item: ReviewItem, title: string, nextLabel: string): Promise<void> {
  return new Promise((moveOn) => {
    const copy = copyOf(item);
    const root = required(copy, ".question");
    // Its number in the chapter.
    required(root, "strong").remove();
    shuffle(root);
    const outcome = element("div", { className: "outcome" });
    const next = button(nextLabel, moveOn, { className: "primary" });
    let picks: number[] = [];
    const question = new Question(root, {
      read: () => picks,
      write: (tried, { right }) => {
        if (picks.length === 0) outcome.append(...record(store, item, tried[0] === right), next);
        picks = tried;
      },
    });
    question.render();
    show(panel, title, required(copy, ".from-chapter"), root, outcome);
    void window.book.adopt(panel);
  });
}

/** Reorders and reletters a question's options, so that remembering the right letter doesn't help. */
function shuffle(root: HTMLElement): void {
  const lists = [required(root, ".options"), required(root, ".explanations")];
  const order = [...lists[0]!.children].map((_, index) => ({ index, rank: Math.random() }))
    .sort((first, second) => first.rank - second.rank).map(({ index }) => index);
  for (const list of lists) {
    const items = [...list.children];
    // Each item starts with its letter, in bold.
    const leads = items.map((item) => required(item, "strong"));
    const letters = leads.map(({ textContent }) => textContent[0]!);
    order.forEach((index, place) => { leads[index]!.textContent = letters[place] + leads[index]!.textContent.slice(1); });
    list.replaceChildren(...order.map((index) => items[index]!));
  }
  const data = dataOf(root);
  root.dataset.question = JSON.stringify({ ...data, right: order.indexOf(data.right) });
}

/** Saves the first try, and says what follows from it. */
function record(store: Store, item: ReviewItem, isRight: boolean): HTMLElement[] {
  const day = today();
  const before = store.schedule(item.page);
  const schedule = before && withAnswer(before, item.key, isRight, day);
  if (schedule) store.saveSchedule(item.page, schedule);
  // The chapter may have been paused or reset in the meantime.
  const when = schedule && whenNext(itemsOf([{ page: item.page, questions: [item.key], schedule }], day), day);
  const next = element("p", {}, when ? `This question comes back ${when}.` : "This question won't come back.");
  return isRight ? [next] : [element("p", {}, "See why in ", experimentLink(item)), next];
}

function copyOf({ page, key }: ReviewItem): DocumentFragment {
  const selector = `template[data-page="${CSS.escape(page)}"][data-key="${CSS.escape(key)}"]`;
  return document.importNode(required<HTMLTemplateElement>(document, selector).content, true);
}
