// The control of `NetworkAttack.Run`: a list of faults that the reader fills by clicking the picture.
import { button, element } from "../../../dom";
import type { DiagramView } from "../../diagram/main";
import type { Row } from "../inputs";
import { setText } from "../map";
import type { Moves } from "../moves";
import type { ControlInput } from "../state";
import { type Board, type Chip, type Point, SHOW_ME, type Spot } from "./board";
import { Handles } from "./handles";
import { Menu } from "./menu";
import { type Feedback, Role } from "./role";

const SYMBOLS = { plain: "", win: "★ ", safe: "✔ ", harm: "✘ " };

function invitation({ spots }: Board): string {
  const hasBars = spots.some(({ kind }) => kind === "bar");
  return `You are the network. Click a circle to attack a message${hasBars ? ", or a square to crash a service" : ""}.`;
}

export class AttackRow implements Row {
  readonly #goal = element("span");
  readonly #feedback = element("p", { className: "feedback", role: "status" });
  readonly #chips = element("span", { className: "chips" });
  readonly #lesson = element("p", { className: "lesson", role: "status" });
  readonly #add = button("Add a fault…", () => this.#offer(this.#board?.spots ?? []), { ariaHasPopup: "dialog" });
  readonly #search = button("Show me", () => this.#pick(SHOW_ME, "Searching…"));
  readonly #copy = button("Copy as C#", () => void this.#copyCode());
  readonly #menu = new Menu((hadFocus) => {
    this.#handles?.light([]);
    if (hadFocus) this.#add.focus({ preventScroll: true });
  });
  readonly #role = new Role();
  readonly root = element("div", { className: "attack", role: "group", ariaLabel: "Attack" },
    element("p", { className: "aim" }, element("b", {}, "Goal. "), this.#goal),
    element("span", { className: "tools" }, this.#add, this.#search, this.#copy),
    this.#feedback, this.#chips);
  #input!: ControlInput;
  /** From the latest run that didn't throw. */
  #board: Board | undefined;
  #handles: Handles | undefined;

  /** @param area What surrounds the picture, inside the panel's shadow root. */
  constructor(private readonly panel: HTMLElement, area: HTMLElement, private readonly moves: Moves) {
    area.append(this.#lesson, this.#menu.root);
  }

  get #label(): string {
    return this.#input.options[this.#input.value]!;
  }

  get #picks(): string[] {
    return this.#label.split("\n").filter((pick) => pick !== "" && pick !== SHOW_ME);
  }

  update(input: ControlInput): void {
    this.#input = input;
    if (!this.moves.isCurrent) return this.#menu.close();
    const board = this.moves.shown.inputs.find(({ name }) => name === input.name)?.board;
    if (board === undefined || this.moves.shown.hasFailed) return this.#showError();
    if (board !== this.#board) this.#showResult(board);
    // The page's first picture may be upgraded after its panel.
    void customElements.whenDefined("diagram-view").then(() => this.#addHandles());
  }

  dispose(): void {
    this.#menu.close();
    this.#menu.root.remove();
    this.#lesson.remove();
  }

  #showResult(board: Board): void {
    this.#board = board;
    const feedback = this.#role.judge(this.#label, board);
    setText(this.#goal, board.goal);
    this.#say(board.status === "calm" ? { tone: "plain", text: invitation(board) } : feedback);
    this.#chips.replaceChildren(...board.chips.map((chip) => this.#createChip(chip)));
    this.#add.disabled = this.#search.disabled = board.spots.length === 0;
    this.#copy.disabled = false;
    this.#setLesson(board.lesson);
  }

  #showError(): void {
    const kept = this.#board?.chips.filter(({ pick }) => this.#picks.includes(pick)) ?? [];
    this.#say({ tone: "plain", text: "Fix the error below, and your faults will strike again." });
    this.#chips.replaceChildren(...kept.map((chip) => this.#createChip(chip)));
    this.#add.disabled = this.#search.disabled = this.#copy.disabled = true;
    this.#setLesson("");
  }

  #setLesson(text: string): void {
    if (this.#lesson.textContent === text) return;
    this.#lesson.textContent = text;
    // The presenter view has to make room for it.
    this.panel.dispatchEvent(new Event("controlresult", { bubbles: true }));
  }

  #say({ tone, text }: Feedback): void {
    this.root.dataset.tone = tone;
    this.#feedback.replaceChildren(element("span", { ariaHidden: "true" }, SYMBOLS[tone]), text);
  }

  #createChip({ pick, text, isIdle }: Chip): HTMLElement {
    const remove = (): void => {
      this.#add.focus({ preventScroll: true });
      this.#set(this.#picks.filter((other) => other !== pick));
    };
    return button(text, remove, { className: isIdle ? "chip idle" : "chip", ariaLabel: `Remove: ${text}` });
  }

  #pick(pick: string, progress: string): void {
    this.#menu.close();
    this.#say({ tone: "plain", text: progress });
    this.#set([...this.#picks, pick]);
  }

  #set(picks: string[]): void {
    void this.moves.setLabel(this.#input.name, picks.join("\n"));
  }

  #addHandles(): void {
    const view = this.panel.querySelector<DiagramView>("diagram-view");
    const canClick = this.moves.isCurrent && !this.root.closest("fieldset:disabled");
    if (!view?.drawing || view === this.#handles?.view || !canClick) return;
    const onClick = (spots: Spot[], { clientX: x, clientY: y }: MouseEvent): void => this.#offer(spots, { x, y });
    this.#handles = new Handles(view, this.#board?.spots ?? [], this.#label === "", onClick, () => this.#menu.isOpen);
  }

  /** Shows what can be done to one spot. Overlapping arrows and the keyboard get a list of spots first. */
  #offer(spots: Spot[], at?: Point): void {
    if (!this.moves.isCurrent) return;
    const [only] = spots.length === 1 ? spots : [];
    if (only) {
      this.#handles?.light(spots);
      const offers = only.offers.map(({ text, pick }) => button(text, () => this.#pick(pick, "Running…")));
      return this.#menu.open(only.text, offers, at);
    }
    const choices = spots.map((spot) => {
      const light = (): void => this.#handles?.light([spot]);
      return button(spot.text, () => this.#offer([spot], at), { onfocus: light, onpointerenter: light });
    });
    this.#menu.open("Which message or moment?", choices, at);
  }

  async #copyCode(): Promise<void> {
    const code = this.#board?.code ?? "";
    let title = "Copied. Paste it into a cell to replay this run.";
    try {
      await navigator.clipboard.writeText(code);
    } catch {
      title = "Copy this into a cell to replay this run.";
    }
    this.#menu.open(title, [element("pre", { tabIndex: 0 }, code)]);
  }
}
