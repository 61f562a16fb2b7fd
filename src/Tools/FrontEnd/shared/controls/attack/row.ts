// The control of `NetworkAttack.Run`: a list of faults that the reader fills by clicking the picture.
import { button, element } from "../../../dom";
import type { DiagramView } from "../../diagram/main";
import { setText } from "../map";
import type { Moves } from "../moves";
import { type Feedback, Role, symbolOf } from "../role";
import { type Board, type Chip, choicesOf, type Point, type Spot } from "./board";
import { Handles } from "./handles";
import { invitation } from "./invitation";
import { Menu } from "./menu";

const NOT_CLICKABLE = "You can't click this run. Edit the code to try again, or press Reset to choose your own faults.";

export class AttackRow {
  readonly #goal = element("span");
  readonly #feedback = element("p", { className: "feedback", role: "status" });
  readonly #chips = element("span", { className: "chips" });
  readonly #lesson = element("p", { className: "lesson", role: "status" });
  readonly #add = button("Add a fault…", () => this.#offer(this.#board?.spots ?? []), { ariaHasPopup: "dialog" });
  readonly #search = button("Show me", () => void this.moves.setAttack({ picks: this.#picks, wantsAnswer: true }));
  readonly #copy = button("Copy as C#", () => void this.#copyCode());
  readonly #menu = new Menu((hadFocus) => {
    this.#light([]);
    if (hadFocus) this.#add.focus({ preventScroll: true });
  });
  readonly #role = new Role();
  readonly root = element("div", { className: "attack", role: "group", ariaLabel: "Attack" },
    element("p", { className: "aim" }, element("b", {}, "Goal. "), this.#goal),
    element("span", { className: "tools" }, this.#add, this.#search, this.#copy),
    this.#feedback, this.#chips);
  /** From the latest run that didn't throw. */
  #board: Board | undefined;
  /** The latest two, which are on the picture's two tabs once both have been open. */
  #handles: Handles[] = [];
  readonly #onViewChange = (): void => this.#addHandles();

  /** @param area What surrounds the picture, inside the panel's shadow root. */
  constructor(private readonly panel: HTMLElement, area: HTMLElement, private readonly moves: Moves) {
    area.append(this.#lesson, this.#menu.root);
    panel.addEventListener("viewchange", this.#onViewChange);
  }

  get #picks(): string[] {
    return this.moves.attack.picks;
  }

  update(): void {
    if (!this.moves.isCurrent) return this.#showProgress();
    const board = this.moves.shown.attack?.board;
    if (!board || this.moves.shown.hasFailed) return this.#showError();
    if (board !== this.#board) this.#showResult(board);
    const feedback = this.#role.judge(this.moves.verdict);
    this.#say(feedback.text === "" ? { tone: "plain", text: invitation(board) } : feedback);
    // The page's first picture may be upgraded after its panel.
    void customElements.whenDefined("diagram-view").then(() => this.#addHandles());
  }

  dispose(): void {
    this.#menu.close();
    this.#menu.root.remove();
    this.#lesson.remove();
    this.panel.removeEventListener("viewchange", this.#onViewChange);
  }

  #showResult(board: Board): void {
    this.#board = board;
    this.#role.record({ ...board, attack: JSON.stringify(this.#picks), version: this.moves.version });
    setText(this.#goal, board.goal);
    this.#chips.replaceChildren(...board.chips.map((chip) => this.#createChip(chip)));
    this.#add.disabled = board.spots.length === 0;
    this.#search.disabled = board.status === "faulty";
    this.#copy.disabled = false;
    this.#setLesson(this.moves.showsFaultSearch ? NOT_CLICKABLE : board.lesson);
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

  #showProgress(): void {
    this.#menu.close();
    const { problem, attack } = this.moves;
    const progress = attack.wantsAnswer ? "Searching…" : "Running…";
    this.#say({ tone: "plain", text: problem === undefined ? progress : "Your faults will strike when the code runs." });
  }

  #say(feedback: Feedback): void {
    const { tone, text } = feedback;
    // A screen reader would repeat it.
    if (this.#feedback.lastChild?.textContent === text) return;
    this.#feedback.dataset.tone = tone;
    this.#feedback.replaceChildren(element("span", { ariaHidden: "true" }, symbolOf(feedback)), text);
  }

  #createChip({ pick, text, isIdle }: Chip): HTMLElement {
    const remove = (): void => {
      this.#add.focus({ preventScroll: true });
      this.#set(this.#picks.filter((other) => other !== pick));
    };
    return button(text, remove, { className: isIdle ? "chip idle" : "chip", ariaLabel: `Remove: ${text}` });
  }

  #set(picks: string[]): void {
    void this.moves.setAttack({ picks });
  }

  #addHandles(): void {
    const view = this.panel.querySelector<DiagramView>("diagram-view");
    const canClick = this.moves.isCurrent && !this.root.closest("fieldset:disabled");
    if (!view?.drawing || this.#handles.some(({ drawing }) => drawing === view.drawing) || !canClick) return;
    const onClick = (spots: Spot[], { clientX: x, clientY: y }: MouseEvent): void => this.#offer(spots, { x, y });
    const isInviting = this.#picks.length === 0;
    const added = new Handles(view, this.#board?.spots ?? [], isInviting, onClick, () => this.#menu.isOpen);
    this.#handles = [...this.#handles.slice(-1), added];
  }

  #light(spots: Spot[]): void {
    for (const handles of this.#handles) handles.light(spots);
  }

  /** Shows what can be done to one spot. Overlapping arrows and the keyboard get a list of spots first. */
  #offer(spots: Spot[], at?: Point): void {
    if (!this.moves.isCurrent) return;
    const [only] = spots.length === 1 ? spots : [];
    if (only) {
      this.#light(spots);
      const offers = only.offers.map(({ text, pick }) => button(text, () => this.#set([...this.#picks, pick])));
      return this.#menu.open(only.text, offers, at);
    }
    const choices = choicesOf(spots);
    const buttons = choices.map((choice) => {
      const light = (): void => this.#light(choice.spots);
      return button(choice.text, () => this.#offer(choice.spots, at), { onfocus: light, onpointerenter: light });
    });
    const title = choices.length < spots.length ? "Which link or service?" : "Which message or moment?";
    this.#menu.open(title, buttons, at);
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
