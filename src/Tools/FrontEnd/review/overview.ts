// What the review's page says between reviews.
import { button, element } from "../dom";
import { whenNext } from "./chapters";
import { describeLength } from "./notice";
import { answeredOn, isMissed, pickDue, type ReviewItem, todaysReview } from "./schedule";
import { experimentLink } from "./session";

type View = [title: string, ...content: Node[]];
type Start = (items: ReviewItem[]) => void;

const paragraph = (text: string): HTMLElement => element("p", {}, text);

export function overview(items: readonly ReviewItem[], day: number, start: Start): View {
  if (items.length === 0) {
    return ["Nothing to review yet", paragraph(
      "A chapter joins your review when you've answered all of its “Check yourself” questions, right or wrong. "
      + "You don't have to do the exercises.")];
  }
  const review = todaysReview(items, day);
  if (review.length > 0) {
    const startButton = button("Start the review", () => start(review), { className: "primary" });
    return ["A review is due", paragraph(`It has ${describeLength(review.length)}.`), startButton];
  }
  const answered = answeredOn(items, day);
  const title = answered.length > 0 ? "That's all for today" : "Nothing is due today";
  return [title, ...missedList(answered.filter(isMissed)), ...outlook(items, day, start)];
}

function missedList(missed: readonly ReviewItem[]): HTMLElement[] {
  const links = new Map(missed.map(experimentLink).map((link) => [link.href, link]));
  return links.size === 0 ? [] : [
    paragraph("These sections explain the questions that you missed:"),
    element("ul", {}, ...[...links.values()].map((link) => element("li", {}, link))),
  ];
}

/** It never says how many questions are waiting, because a backlog only discourages. */
function outlook(items: readonly ReviewItem[], day: number, start: Start): HTMLElement[] {
  const more = pickDue(items, day);
  if (more.length > 0) {
    return [paragraph("Your next review is tomorrow."), button(`Review ${more.length} more now`, () => start(more))];
  }
  const when = whenNext(items, day);
  return [paragraph(when ? `Your next review is ${when}.` : "You've remembered every question for a month.")];
}
