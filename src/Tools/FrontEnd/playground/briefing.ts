// The panel next to the stage: a mission with its goals and help, or a preset with its settings.
import { type Content, element } from "../dom";
import type { Catalog, Frame, Mission, Preset } from "./contract";
import { outcomeOf } from "./outcome";
import type { Player } from "./player";
import { solvedMissions } from "./solved";
import { type View, whenChanged } from "./view";
import { Walkthrough } from "./walkthrough";

const MAX_NODES = 5;
const MAX_SEED = 999_999;

/** The first mission has buttons for its steps, so the second has to introduce the picture. */
const HOW_TO_ACT =
  "This time, click a node in the picture. You can write to it, read from it, or partition it, which cuts it off.";

type Setup = Frame["setup"];

export class Briefing implements View {
  readonly root = element("section", { className: "pg-briefing" });
  /** What grows or unfolds is apart from the rest, so that on a phone it doesn't push the stage down. */
  readonly help = element("div", { className: "pg-help" });

  #showProgress: ((frame: Frame) => void) | undefined;
  #setup: Setup | undefined;

  readonly #show = whenChanged<[string, string | undefined]>(([presetId, missionId]) => {
    const preset = this.catalog.presets.find(({ id }) => id === presetId)!;
    const mission = this.catalog.missions.find(({ id }) => id === missionId);
    if (mission) this.#showMission(mission, preset);
    else this.#showFreePlay(preset);
  });

  constructor(
    private readonly catalog: Catalog,
    private readonly player: Player,
    private readonly configure: (setup: string) => void,
  ) {}

  update(frame: Frame): void {
    this.#setup = frame.setup;
    this.#show([frame.setup.preset, frame.mission?.id]);
    this.#showProgress?.(frame);
  }

  #showMission(mission: Mission, preset: Preset): void {
    const index = this.catalog.missions.indexOf(mission);
    const goals = mission.goals.map((text) => element("li", {}, text));
    const walkthrough = new Walkthrough(mission, this.player);
    const outcome = element("div", { role: "status" });
    const showOutcome = whenChanged<[boolean, boolean, string[]]>(([isSolved, isOwn, solved]) =>
      outcome.replaceChildren(...isSolved ? [outcomeOf(this.catalog, mission, isOwn, solved)] : []));
    this.#showProgress = (frame) => {
      const { goals: reached, isOwn } = frame.mission!;
      const isSolved = reached === goals.length;
      goals.forEach((goal, at) => goal.classList.toggle("done", at < reached));
      walkthrough.update(frame);
      showOutcome([isSolved, isOwn, isSolved ? solvedMissions() : []]);
    };
    this.root.replaceChildren(
      element("p", { className: "pg-label" }, `Mission ${index + 1} of ${this.catalog.missions.length}`),
      element("h2", {}, mission.title),
      element("p", {}, mission.brief),
      ...index === 1 ? [element("p", {}, element("strong", {}, HOW_TO_ACT))] : [],
      element("ol", { className: "pg-goals", ariaLabel: "Goals" }, ...goals));
    this.help.replaceChildren(
      ...index === 0 ? [walkthrough.root] : [],
      outcome,
      details("Hint", element("p", {}, mission.hint)),
      ...index > 0 ? [details("Walk me through it", walkthrough.root)] : [],
      details("About this system", ...resemblance(preset)),
      element("p", {}, ...this.#chapterLink(mission)));
  }

  #chapterLink({ chapter }: Mission): Content[] {
    if (!this.catalog.pages.includes(chapter)) return [];
    return [element("a", { href: `${chapter}.html` }, `Learn more in chapter ${chapter.split("-")[0]}`)];
  }

  #showFreePlay(preset: Preset): void {
    const settings = element("div", { className: "pg-settings" });
    const showSettings = whenChanged<Setup>((setup) => {
      const focused = settings.querySelector<HTMLInputElement>(":focus")?.name;
      settings.replaceChildren(...this.#settings(setup));
      if (focused) settings.querySelector<HTMLElement>(`[name=${focused}]`)?.focus();
    });
    this.#showProgress = ({ setup }) => showSettings(setup);
    this.root.replaceChildren(
      element("p", { className: "pg-label" }, preset.family), element("h2", {}, preset.title), settings);
    this.help.replaceChildren(...resemblance(preset));
  }

  #settings({ preset, seed, quorum }: Setup): Content[] {
    if (quorum) {
      const { n, r, w } = quorum;
      const terms = "Of N replicas, R must respond to a read and W to a write. ";
      const overlap = r + w > n ? "R + W > N, so every read overlaps every successful write."
        : "R + W ≤ N, so a read can miss a successful write.";
      const sizes = [this.#size("n", n, MAX_NODES), this.#size("r", r, n), this.#size("w", w, n)];
      return [...sizes, element("p", {}, terms + overlap)];
    }
    // Only Raft draws random numbers.
    if (!this.player.frame.nodes[0]!.state.log) return [];
    const input = element("input", { type: "number", name: "seed", min: "0", max: `${MAX_SEED}`, value: `${seed}` });
    input.addEventListener("change", () => this.configure(`${preset}.${input.value.replace(".", ",")}`));
    return [element("label", {}, "Seed ", input), element("p", {}, "The seed decides the election timeouts.")];
  }

  #size(name: "n" | "r" | "w", value: number, max: number): HTMLElement {
    const select = element("select", { name },
      ...Array.from({ length: max }, (_, index) => new Option(String(index + 1), String(index + 1))));
    select.value = String(value);
    select.addEventListener("change", () => {
      const { preset, seed, quorum } = this.#setup!;
      const sizes = { ...quorum! };
      sizes[name] = Number(select.value);
      const { n, r, w } = sizes;
      this.configure([preset, seed, n, Math.min(r, n), Math.min(w, n)].join("."));
    });
    return element("label", {}, `${name.toUpperCase()} `, select);
  }
}

function details(summary: string, ...content: Content[]): HTMLElement {
  return element("details", {}, element("summary", {}, summary), ...content);
}

function resemblance({ resembles, differs }: Preset): HTMLElement[] {
  return [
    element("p", {}, element("strong", {}, "What it resembles. "), resembles),
    element("p", {}, element("strong", {}, "Where it differs. "), differs),
  ];
}
