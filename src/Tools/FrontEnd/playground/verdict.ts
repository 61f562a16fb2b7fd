// What the clients saw: the checker's result, availability, latency, and the operations behind a violation.
import { element } from "../dom";
import type { ClientRequest, Frame, Verdict } from "./contract";
import { colorsByVersion, formatMs, hue, type View, whenChanged } from "./view";

export class VerdictView implements View {
  readonly #figures = element("dl", { className: "pg-figures" });
  readonly #violation = element("div", { role: "alert" });
  readonly root = element("div", { className: "pg-verdict" }, this.#figures, this.#violation);

  readonly #showFigures = whenChanged<Verdict>(({ violation, finished, succeeded, medianMs, slowestMs }) => {
    const percent = finished ? `${Math.round(100 * succeeded / finished)}%` : "–";
    this.#figures.replaceChildren(
      figure("Linearizable", violation ? "No" : "Yes", violation ? "unlike one copy" : "like one copy",
        violation ? "bad" : "good"),
      figure("Availability", percent, `${succeeded} of ${finished} requests`, succeeded < finished ? "bad" : ""),
      figure("Median latency", medianMs ? formatMs(medianMs) : "–",
        slowestMs ? `slowest ${formatMs(slowestMs)}` : "no data yet"));
  });

  readonly #showViolation = whenChanged<Pick<Verdict, "violation" | "evidence">>(({ violation, evidence }) => {
    this.#violation.replaceChildren(...violation ? [element("div", { className: "pg-violation" },
      element("p", {}, element("strong", {}, "Not linearizable. "), violation), timeline(evidence))] : []);
  });

  update(frame: Frame): void {
    const { verdict } = frame;
    const evidence = verdict.evidence.map((one) => colorsByVersion(frame) ? one : { ...one, version: undefined });
    this.#showFigures(verdict);
    this.#showViolation({ violation: verdict.violation, evidence });
  }
}

function figure(label: string, value: string, note: string, className = ""): HTMLElement {
  return element("div", { className }, element("dt", {}, label),
    element("dd", {}, element("strong", {}, value), " ", element("span", {}, note)));
}

/** One bar per operation, from its request to its response. */
function timeline(evidence: readonly ClientRequest[]): HTMLElement {
  const startMs = Math.min(...evidence.map((request) => request.startMs));
  const spanMs = Math.max(...evidence.map((request) => request.endMs ?? request.startMs)) - startMs;
  return element("ol", { className: "pg-evidence" }, ...evidence.map((request) => {
    // A write that is still waiting lasts to the end.
    const endMs = request.endMs ?? startMs + spanMs;
    const bar = element("span", { className: `${request.status} ${hue(request.version)}` });
    bar.style.marginLeft = `${100 * (request.startMs - startMs) / spanMs}%`;
    bar.style.width = `${100 * (endMs - request.startMs) / spanMs}%`;
    const times = `${request.startMs.toLocaleString("en-US")} to ${formatMs(endMs)}`;
    return element("li", {},
      element("span", {}, `${request.summary}: `, element("strong", {}, request.outcome)),
      element("span", { className: "pg-quiet" }, ` ${times}`),
      element("div", { className: "pg-bar" }, bar));
  }));
}
