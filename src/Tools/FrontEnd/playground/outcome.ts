// What a solved mission teaches, and where to go from there.
import { type Content, element } from "../dom";
import type { Catalog, Mission } from "./contract";

export function outcomeOf(catalog: Catalog, mission: Mission, isOwn: boolean, solved: readonly string[]): HTMLElement {
  const { missions } = catalog;
  const isDone = missions.every(({ id }) => solved.includes(id));
  const next = missions[missions.indexOf(mission) + 1];
  return element("div", { className: "pg-lesson" },
    element("p", {}, element("strong", {}, isOwn ? "Solved. " : "Solved in this shared run. "), mission.lesson),
    ...!isOwn ? [primary("Solve it yourself", `#mission=${mission.id}`)]
      : next && !isDone ? [primary("Next mission", `#mission=${next.id}`)] : ending(catalog, solved));
}

function ending({ missions, pages }: Catalog, solved: readonly string[]): Content[] {
  const open = missions.filter(({ id }) => !solved.includes(id));
  const score = open.length === 0 ? `You've solved all ${missions.length} missions.`
    : `That was the last mission, and you've solved ${missions.length - open.length} of ${missions.length}.`;
  const links = [
    ...pages.slice(0, 1).map((page) => primary("Start the course", `${page}.html`)),
    ...open.slice(0, 1).map((mission) =>
      element("a", { href: `#mission=${mission.id}` }, `Mission ${missions.indexOf(mission) + 1}`)),
    element("a", { href: "#preset=etcd" }, "Free play"),
  ];
  return [
    element("p", { className: "pg-ending" }, element("strong", {}, score),
      " None of these systems had a bug: each made a trade-off that you exposed. The course shows how to choose one"
      + " for your own services."),
    element("div", { className: "pg-buttons" }, ...links),
  ];
}

const primary = (text: string, href: string): HTMLElement => element("a", { className: "pg-primary", href }, text);
