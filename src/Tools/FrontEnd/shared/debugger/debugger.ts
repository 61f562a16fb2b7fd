// Steps through a challenge's failing run.
import { button, element } from "../../dom";
import { drawCluster } from "./cluster";
import { describePosition, type ReplayData, type ReplayStep } from "./replay";

export class Debugger {
  readonly root = element("section", { ariaLabel: "Step through the failing run", tabIndex: 0 });

  readonly #previous = button("Previous", () => this.#show(this.#index - 1));
  readonly #next = button("Next", () => this.#show(this.#index + 1));
  readonly #keyButtons = new Map<number, HTMLButtonElement>();
  readonly #position = element("p", { className: "quiet" });
  readonly #event = element("div", { className: "event", ariaLive: "polite" });
  readonly #cluster = element("ul");
  readonly #details = element("div");
  #index = 0;

  constructor(private readonly data: ReplayData) {
    const jump = button("Jump to the violation", () => this.#show(data.violation), { className: "fault" });
    const controls = element("div", { className: "controls" }, this.#previous, this.#next, jump);
    this.root.append(controls, this.#keyEvents(), this.#position, this.#event, this.#cluster, this.#details);
    this.root.append(element("p", { className: "quiet" }, this.#help()));
    this.root.addEventListener("keydown", (event) => this.#onKey(event));
    this.#show(data.violation);
  }

  #keyEvents(): HTMLElement {
    for (const [index, step] of this.data.steps.entries()) {
      if (!step.isKey) continue;
      const number = String(this.#keyButtons.size + 1);
      this.#keyButtons.set(index, button(number, () => this.#show(index), { ariaLabel: `Key event ${number}` }));
    }
    return element("div", { className: "controls" }, "Key events", ...this.#keyButtons.values());
  }

  #help(): string {
    const { steps, totalSteps } = this.data;
    const keys = "Use ← and → to step, Home for the first event and End for the violation.";
    if (steps.length === totalSteps) return keys;
    return `${keys} Only ${steps.length} events are shown, but the result's Failure.Trace has them all.`;
  }

  #onKey(event: KeyboardEvent): void {
    const targets: Record<string, number> =
      { ArrowLeft: this.#index - 1, ArrowRight: this.#index + 1, Home: 0, End: this.data.violation };
    const target = targets[event.key];
    if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.#show(target);
  }

  #show(index: number): void {
    const step = this.data.steps[index];
    if (!step) return;
    this.#index = index;
    // A button that is really disabled would lose the focus, and the arrow keys would stop working.
    this.#previous.ariaDisabled = String(index === 0);
    this.#next.ariaDisabled = String(index === this.data.steps.length - 1);
    for (const [target, key] of this.#keyButtons) key.ariaCurrent = String(target === index);
    this.#position.textContent = describePosition(this.data, index);
    this.#event.replaceChildren(element("p", {}, element("b", {}, step.time), ` ${step.text}`));
    if (index === this.data.violation) this.#event.append(element("p", { className: "verdict" }, this.data.verdict));
    this.#cluster.replaceChildren(...drawCluster(this.data, step));
    this.#details.replaceChildren(...drawDetails(step));
  }
}

function drawDetails({ fields, faults }: ReplayStep): HTMLElement[] {
  const details: HTMLElement[] = [];
  if (faults.length) details.push(element("p", { className: "fault" }, `Faults in effect: ${faults.join("; ")}`));
  if (fields.length) {
    const rows = fields.flatMap(([name, value]) => [element("dt", {}, name), element("dd", {}, value)]);
    details.push(element("p", {}, element("b", {}, "The message's fields")), element("dl", {}, ...rows));
  }
  return details;
}
