// The ends of the Raft nodes' logs, with equal indexes in one column.
import { element } from "../dom";
import type { ClusterNode, Frame } from "./contract";
import { classes, hue, type View, whenChanged } from "./view";

/** RaftCluster.ShownEntries. */
const COLUMNS = 5;

type Row = { name: string; log: NonNullable<ClusterNode["state"]["log"]> };

export class RaftLogs implements View {
  readonly root = element("section", { className: "pg-logs" });

  readonly #show = whenChanged<Row[]>((rows) => {
    this.root.hidden = rows.length === 0;
    const first = Math.max(0, ...rows.map((row) => lastIndexOf(row) - COLUMNS)) + 1;
    const indexes = Array.from({ length: COLUMNS }, (_, column) => first + column);
    this.root.replaceChildren(
      element("h2", { className: "pg-label" }, "Logs"),
      element("table", {},
        element("thead", {}, element("tr", {},
          ...["index", ...indexes].map((text) => element("th", { scope: "col" }, String(text))))),
        element("tbody", {}, ...rows.map((row) => element("tr", {},
          element("th", { scope: "row" }, row.name), ...indexes.map((index) => cell(row, index, index === first)))))),
      element("p", { className: "pg-quiet" },
        "Color is the term. A dashed entry isn't committed, as far as that node knows."));
  });

  update({ nodes }: Frame): void {
    this.#show(nodes.flatMap(({ name, state: { log } }) => log ? [{ name, log }] : []));
  }
}

const lastIndexOf = ({ log }: Row): number => log.at(-1)?.index ?? 0;

function cell(row: Row, index: number, isFirst: boolean): HTMLElement {
  const entry = row.log.find((one) => one.index === index);
  if (!entry) return element("td", { className: "pg-quiet" }, isFirst ? `ends at ${lastIndexOf(row)}` : "");
  return element("td", { className: classes("entry", hue(entry.term), entry.isCommitted && "committed") },
    element("strong", {}, entry.command), ` term ${entry.term}`,
    element("span", { className: "pg-hidden" }, entry.isCommitted ? ", committed" : ", not committed"));
}
