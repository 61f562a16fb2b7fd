// The goal of a cell's `Interact`, and whether the reader has reached it.
import { element } from "../../dom";
import { setText } from "./map";
import type { Moves } from "./moves";
import { type Feedback, Role, symbolOf } from "./role";
import { type ControlState, positionsOf } from "./state";

const SILENCE: Feedback = { tone: "plain", text: "" };
const SHOWS_JUDGES_RUN = "The picture shows that run, until you move a control.";
const STATUSES = { plain: "Not yet", win: "★ Reached", partial: "Breakable", safe: "✔ Fixed", harm: "✘ Not fixed" };

export class Goal {
  readonly task = element("p", { className: "goal" });
  readonly status = element("span", { className: "verdict" });
  /** What an edit has achieved, if the goal is to break a design. */
  readonly feedback = element("p", { className: "feedback", role: "status" });
  hasBeenMet = false;
  readonly #role = new Role();
  #recorded: ControlState | undefined;

  render(moves: Moves): void {
    const { shown: { goal, hasFailed }, isCurrent } = moves;
    const isMet = isCurrent && goal?.isMet === true;
    this.hasBeenMet ||= isMet;
    if (goal && this.task.textContent !== `Goal. ${goal.text}${goal.success ?? ""}`) {
      // Both sentences take up room all the time, so that the picture doesn't jump.
      this.task.replaceChildren(
        element("span", { className: "task" }, element("b", {}, "Goal."), ` ${goal.text}`),
        element("span", { className: "success" }, goal.success ?? ""));
    } else if (!goal && !hasFailed) {
      // A failed call has no goal of its own, but the reader's task hasn't changed.
      this.task.replaceChildren();
    }
    this.task.classList.toggle("found", isMet && Boolean(goal.success));
    // A slider's moves would make the sentence flicker.
    if (isCurrent) this.#say(goal?.isAttack && !hasFailed ? this.#judge(moves) : SILENCE);
    const tone = isMet && this.feedback.textContent === "" ? "win" : this.feedback.dataset.tone as Feedback["tone"];
    setText(this.status, this.task.hasChildNodes() ? STATUSES[tone] : "");
    this.status.dataset.tone = tone;
    this.status.classList.toggle("met", tone === "win" || tone === "safe");
  }

  #judge({ shown, showsFaultSearch, version, verdict }: Moves): Feedback {
    if (shown !== this.#recorded) {
      const attack = JSON.stringify(positionsOf(shown.inputs));
      const { isMet, finding = "" } = shown.goal!;
      this.#role.record({ attack, version, status: isMet ? "broken" : "calm", finding, isFromSearch: false });
      this.#recorded = shown;
    }
    const feedback = this.#role.judge(verdict);
    if (showsFaultSearch) return { ...feedback, text: `${feedback.text} ${SHOWS_JUDGES_RUN}` };
    // The goal's own sentence announces a win.
    return feedback.tone === "win" ? SILENCE : feedback;
  }

  #say(feedback: Feedback): void {
    this.feedback.dataset.tone = feedback.tone;
    setText(this.feedback, symbolOf(feedback) + feedback.text);
  }
}
