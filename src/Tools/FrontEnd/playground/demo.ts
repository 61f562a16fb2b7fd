// The first mission on the front page, for a visitor who doesn't know the course's terms yet.
import { type Content, element } from "../dom";
import type { Catalog, Frame } from "./contract";
import type { Player } from "./player";
import { type View, whenChanged } from "./view";
import { Walkthrough } from "./walkthrough";

export class Demo implements View {
  readonly root = element("div", { className: "pg-intro" });
  readonly verdict = element("div", { className: "pg-plain-verdict", role: "status" });

  readonly #walkthrough: Walkthrough;
  readonly #showVerdict = whenChanged<[string | undefined, boolean]>(([violation, isSolved]) => {
    this.verdict.classList.toggle("bad", violation !== undefined);
    this.verdict.replaceChildren(...violation ? this.#explain(violation, isSolved) : [sentence(
      "No wrong answers so far.", "A checker compares every read with the writes that finished before it.")]);
  });

  constructor(private readonly catalog: Catalog, player: Player) {
    this.#walkthrough = new Walkthrough(catalog.missions[0]!, player);
    this.root.append(
      element("h2", {}, "Try it: make Bob see an old cart"),
      element("p", {}, "Ann and Bob share a cart, stored on three servers."),
      this.#walkthrough.root);
  }

  update(frame: Frame): void {
    this.#walkthrough.update(frame);
    this.#showVerdict([frame.verdict.violation, frame.mission!.goals > 0]);
  }

  #explain(violation: string, isSolved: boolean): Content[] {
    const [first, next] = this.catalog.missions;
    if (!isSolved) return [sentence("Stale read.", violation)];
    const href = `playground.html#mission=${next!.id}`;
    const links = [element("a", { className: "pg-primary", href }, "Next mission")];
    if (this.catalog.pages.includes(first!.chapter)) {
      links.push(element("a", { href: `${first!.chapter}.html` }, `Why? Chapter ${first!.chapter.split("-")[0]}`));
    }
    return [sentence("Stale read.", violation), element("div", { className: "pg-buttons" }, ...links)];
  }
}

const sentence = (lead: string, text: string): HTMLElement => element("p", {}, element("strong", {}, lead), ` ${text}`);
