// The list of missions, the menu of presets, and the Share and Open as code dialogs.
import { button, type Content, element } from "../dom";
import { Handoff } from "../saved-work/data/handoff";
import { encodeLink, LinkError } from "../saved-work/data/link";
import type { Catalog, Frame } from "./contract";
import type { Player } from "./player";
import { solvedMissions } from "./solved";
import { classes, type View, whenChanged } from "./view";

/** The code opens as an added cell below this chapter's setup cell. */
const HOST_CHAPTER = "00-start-here";
const HOST_CELL = "setup";

export class Toolbar implements View {
  readonly root = element("div", { className: "pg-toolbar" });

  readonly #missions: HTMLAnchorElement[];
  readonly #menu = element("select", { ariaLabel: "Free play" }, new Option("Free play…", ""));
  readonly #dialog = element("dialog", { className: "pg-dialog" });
  readonly #select = whenChanged<[string, string | undefined]>(([preset, mission]) => {
    this.#menu.value = mission ? "" : `preset=${preset}`;
    this.#missions.forEach((link, at) => { link.ariaCurrent = String(this.catalog.missions[at]!.id === mission); });
  });

  constructor(private readonly catalog: Catalog, private readonly player: Player) {
    const { missions, presets } = catalog;
    this.#missions = missions.map(({ id, title }, index) =>
      element("a", { href: `#mission=${id}`, title }, String(index + 1)));
    this.#menu.options[0]!.disabled = true;
    this.#menu.append(...[...new Set(presets.map(({ family }) => family))].map((name) =>
      element("optgroup", { label: name }, ...presets.filter(({ family }) => family === name)
        .map(({ id, title }) => new Option(title, `preset=${id}`)))));
    this.#menu.addEventListener("change", () => { location.hash = this.#menu.value; });
    const label = element("span", { className: "pg-label" }, "Missions");
    this.root.append(element("nav", { className: "pg-missions", ariaLabel: "Missions" }, label, ...this.#missions),
      this.#menu, button("Share", () => void this.#share()), button("Open as code", () => void this.#openAsCode()),
      this.#dialog);
    window.book.work.store.onChange(() => this.#showSolved());
    this.#showSolved();
  }

  update({ setup, mission }: Frame): void {
    this.#select([setup.preset, mission?.id]);
  }

  #showSolved(): void {
    const solved = solvedMissions();
    this.catalog.missions.forEach(({ id, title }, index) => Object.assign(this.#missions[index]!, {
      className: classes(solved.includes(id) && "solved"),
      ariaLabel: `${index + 1}. ${title}${solved.includes(id) ? ", solved" : ""}`,
    }));
  }

  async #share(): Promise<void> {
    const link = (await this.player.export())?.link;
    if (!link) return;
    const value = new URL(`#${link}`, location.href).href;
    const input = element("input", { readOnly: true, value, ariaLabel: "Link to this run" });
    this.#open("Share this run", "The link replays your actions exactly, and opens at this moment.", input, value);
    input.select();
  }

  async #openAsCode(): Promise<void> {
    const code = (await this.player.export())?.code;
    if (!code) return;
    const listing = element("pre", { tabIndex: 0, role: "group", ariaLabel: "C# code" }, code);
    this.#open("This run as C#",
      "This cell produces the same history. In VS Code or Jupyter, paste it below any chapter's setup cell.",
      listing, code, ...await this.#bookLink(code));
  }

  async #bookLink(code: string): Promise<Content[]> {
    if (!this.catalog.pages.includes(HOST_CHAPTER)) return [];
    try {
      const position = { after: HOST_CELL, order: 0 };
      const fragment = await encodeLink([{ key: "playground", code, base: "", position }]);
      const href = `${HOST_CHAPTER}.html${fragment}`;
      const link = element("a", { className: "pg-primary", href, target: "_blank" }, "Run it in the book");
      const vouch = (): void => new Handoff(window.book.work.store.root).offer(fragment);
      for (const type of ["click", "auxclick"]) link.addEventListener(type, vouch);
      return [link];
    } catch (error) {
      if (!(error instanceof LinkError)) throw error;
      return [];
    }
  }

  #open(title: string, description: string, content: HTMLElement, text: string, ...actions: Content[]): void {
    const status = element("span", { role: "status", className: "pg-quiet" });
    const copy = async (): Promise<void> => {
      try {
        await navigator.clipboard.writeText(text);
        status.textContent = "Copied.";
      } catch {
        status.textContent = "Your browser blocked that. Select the text and copy it.";
      }
    };
    this.#dialog.ariaLabel = title;
    this.#dialog.replaceChildren(element("h2", {}, title), element("p", {}, description), content,
      element("div", { className: "pg-buttons" }, ...actions, button("Copy", () => void copy()),
        button("Close", () => this.#dialog.close()), status));
    this.#dialog.showModal();
  }
}
