// A mission's steps, as buttons that perform them.
import { button, element } from "../dom";
import type { Frame, Mission } from "./contract";
import type { Player } from "./player";
import { type View, whenChanged } from "./view";

export class Walkthrough implements View {
  readonly root = element("ol", { className: "pg-steps" });

  readonly #steps: HTMLButtonElement[];
  readonly #show = whenChanged<[boolean, number, number]>(([isSolved, done, wanted]) => {
    this.#steps.forEach((step, at) => {
      const isNext = at === Math.max(done, wanted);
      step.className = at < done ? "done" : isSolved ? "" : at < wanted ? "queued" : isNext ? "next" : "";
      step.ariaDisabled = String(at < done || isSolved);
    });
  });

  constructor(private readonly mission: Mission, private readonly player: Player) {
    this.#steps = mission.steps.map((text, at) => button(text, () => player.walkTo(at + 1)));
    this.root.append(...this.#steps.map((step) => element("li", {}, step)));
  }

  update({ mission: progress }: Frame): void {
    this.#show([progress!.goals === this.mission.goals.length, progress!.steps, this.player.wantedSteps]);
  }
}
