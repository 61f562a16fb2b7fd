// The panel next to the stage: a mission with its goals and help, or a preset with its settings.
import { button, type Content, element } from "../dom";
import type { Catalog, Frame, Mission, Preset } from "./contract";
import type { Player } from "./player";
import { type View, whenChanged } from "./view";

const MAX_NODES = 5;
const MAX_SEED = 999_999;

type Setup = Frame["setup"];

export class Briefing implements View {
  readonly root = element("section", { className: "pg-briefing" });

  #showProgress: ((frame: Frame) => void) | undefined;
  #setup: Setup | undefined;

  readonly #show = whenChanged<[string, string | undefined]>(([presetId, missionId]) => {
    const preset = this.catalog.presets.find(({ id }) => id === presetId)!;
    const mission = this.catalog.missions.find(({ id }) => id === missionId);
    this.root.replaceChildren(...mission ? this.#mission(mission, preset) : this.#freePlay(preset));
  });

  /** The compact version, on the front page, leaves out the help and links to the full page. */
  constructor(
    private readonly catalog: Catalog,
    private readonly player: Player,
    private readonly configure: (setup: string) => void,
    private readonly isCompact: boolean,
  ) {}

  update(frame: Frame): void {
    this.#setup = frame.setup;
    this.#show([frame.setup.preset, frame.mission?.id]);
    this.#showProgress?.(frame);
  }

  #mission(mission: Mission, preset: Preset): Content[] {
    const { missions } = this.catalog;
    const index = missions.indexOf(mission);
    const goals = mission.goals.map((text) => element("li", {}, text));
    const steps = mission.steps.map((text, step) => button(text, () => this.player.walkTo(step + 1)));
    const walkthrough = element("ol", { className: "pg-steps" }, ...steps.map((step) => element("li", {}, step)));
    const outcome = element("div", { role: "status" });

    const showProgress = whenChanged<[number, number, number]>(([reached, done, wanted]) => {
      const isSolved = reached === goals.length;
      goals.forEach((goal, at) => goal.classList.toggle("done", at < reached));
      steps.forEach((step, at) => {
        step.className = at < done ? "done" : isSolved ? "" : at < wanted ? "queued" : at === Math.max(done, wanted)
          ? "next" : "";
        step.ariaDisabled = String(at < done || isSolved);
      });
      if (isSolved !== outcome.hasChildNodes()) {
        outcome.replaceChildren(...isSolved ? [this.#lesson(mission, missions[index + 1])] : []);
      }
    });
    this.#showProgress = ({ mission: progress }) =>
      showProgress([progress!.goals, progress!.steps, this.player.wantedSteps]);

    const intro = [
      element("p", { className: "pg-label" }, `Mission ${index + 1} of ${missions.length}`),
      element("h2", {}, mission.title),
      element("p", {}, mission.brief),
    ];
    if (this.isCompact) {
      return [...intro, walkthrough, outcome, element("a", { href: "playground.html" }, "Open the full playground")];
    }
    return [
      ...intro,
      element("ul", { className: "pg-goals", ariaLabel: "Goals" }, ...goals),
      ...index === 0 ? [walkthrough] : [],
      outcome,
      details("Hint", element("p", {}, mission.hint)),
      ...index > 0 ? [details("Walk me through it", walkthrough)] : [],
      details("About this system", ...resemblance(preset)),
      element("p", {}, ...this.#chapterLink(mission)),
    ];
  }

  #lesson(mission: Mission, next: Mission | undefined): HTMLElement {
    const href = `${this.isCompact ? "playground.html" : ""}#${next ? `mission=${next.id}` : "preset=etcd"}`;
    return element("div", { className: "pg-lesson" },
      element("p", {}, element("strong", {}, "Solved. "), mission.lesson),
      element("a", { className: "pg-primary", href }, next ? "Next mission" : "Free play"));
  }

  #chapterLink({ chapter }: Mission): Content[] {
    if (!this.catalog.pages.includes(chapter)) return [];
    return [element("a", { href: `${chapter}.html` }, `Learn more in chapter ${chapter.split("-")[0]}`)];
  }

  #freePlay(preset: Preset): Content[] {
    const settings = element("div", { className: "pg-settings" });
    const showSettings = whenChanged<Setup>((setup) => {
      const focused = settings.querySelector<HTMLInputElement>(":focus")?.name;
      settings.replaceChildren(...this.#settings(setup));
      if (focused) settings.querySelector<HTMLElement>(`[name=${focused}]`)?.focus();
    });
    this.#showProgress = ({ setup }) => showSettings(setup);
    return [
      element("p", { className: "pg-label" }, preset.family),
      element("h2", {}, preset.title),
      settings,
      ...resemblance(preset),
    ];
  }

  #settings({ preset, seed, quorum }: Setup): Content[] {
    if (quorum) {
      const { n, r, w } = quorum;
      const overlap = r + w > n ? "R + W > N, so every read overlaps every successful write."
        : "R + W ≤ N, so a read can miss a successful write.";
      return [this.#size("n", n, MAX_NODES), this.#size("r", r, n), this.#size("w", w, n), element("p", {}, overlap)];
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
