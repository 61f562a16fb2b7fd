// The run in sentences. Screen readers announce each new line.
import { element } from "../dom";
import type { Frame } from "./contract";
import { formatMs } from "./view";

const MAX_LINES = 200;

export class EventLog {
  readonly #list = element("ol");
  readonly #scroller = element("div", { role: "log", ariaLabel: "Event log" }, this.#list);
  readonly root = element("section", { className: "pg-log" });

  /** Each line's text before the browser could translate it. */
  readonly #texts = new WeakMap<Element, string>();
  /** The position in the whole log of the first line that is shown. */
  #first = 0;

  constructor(isVisible: boolean) {
    if (isVisible) {
      this.root.append(element("h2", { className: "pg-label" }, "Event log"));
      this.#scroller.tabIndex = 0;
    }
    this.root.append(this.#scroller);
    this.root.classList.toggle("pg-hidden", !isVisible);
  }

  /** Call this once for every frame, because a frame has only the new lines. */
  add({ logStart, log }: Frame): void {
    if (log.length === 0) return;
    if (logStart === 0) this.#first = 0;
    const shown = [...this.#list.children];
    const lines = log.map(({ atMs, kind, text }) =>
      element("li", { className: kind }, element("span", { className: "pg-quiet" }, formatMs(atMs)), " ", text));
    for (const line of lines) this.#texts.set(line, line.textContent);

    // A replay sends the whole log again. Lines that are already there stay, so that they aren't announced twice.
    let kept = logStart - this.#first;
    while (lines[0] && shown[kept] && this.#texts.get(shown[kept]!) === lines[0].textContent) {
      lines.shift();
      kept++;
    }
    for (const line of shown.slice(kept)) line.remove();
    this.#list.append(...lines);
    for (; this.#list.childElementCount > MAX_LINES; this.#first++) this.#list.firstChild!.remove();
    this.#scroller.scrollTop = this.#scroller.scrollHeight;
  }
}
