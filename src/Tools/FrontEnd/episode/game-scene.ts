// What a round and a fix share: a game that they follow, and buttons for a reader who is stuck.
import { button, element } from "../dom";
import { panelsOf } from "../live/panels";
import type { ControlPanel } from "../shared/controls/panel";
import type { Html, Screen } from "./contract";
import { cellOf, type Chapter, prose, Scene } from "./scene";

// The episode has its own way on, its own lesson and its own way to the answer.
const PANEL_STYLES = new CSSStyleSheet();
PANEL_STYLES.replaceSync(`
.next-round, .show-map, .earlier, .attack .tools > :nth-child(3) { display: none; }
:host(:not(.fixing)) .attack .tools > :nth-child(2), :host(.won) .lesson { display: none; }
/* A reader who is fixing the code would take the attacker's goal for their own. */
:host(.fixing) :is(.aim, .goal, .verdict) { display: none; }
`);

export abstract class GameScene extends Scene {
  protected readonly panel: ControlPanel;
  readonly #advice = prose("advice");
  readonly #hint = prose("advice");
  readonly #hintButton = button("Hint", () => this.#showHint());
  readonly #listening = new AbortController();
  #shownAdvice: Html = "";

  /** @param revealLabel The label of the button that gives the answer away. */
  constructor(screen: Screen, chapter: Chapter, label: string, goOn: () => void, revealLabel: string) {
    super(screen, chapter, label, goOn);
    this.panel = panelsOf(cellOf(chapter, screen.cell))[0] as ControlPanel;
    this.#advice.role = "status";
    this.#hint.tabIndex = -1;
    this.#hintButton.hidden = screen.hint === undefined;
    const buttons = [this.#hintButton, button(revealLabel, () => this.reveal()), button("Skip", goOn)];
    const help = element("div", { className: "help" }, this.#advice, this.#hint, element("p", {}, ...buttons));
    this.after.prepend(help);
  }

  override open(): void {
    this.borrow(this.screen.cell, "shown");
    this.panel.stage(PANEL_STYLES);
    this.panel.classList.toggle("fixing", this.screen.kind === "fix");
    this.panel.addEventListener("panelchange", () => this.#update(), { signal: this.#listening.signal });
    this.#update();
  }

  override close(): void {
    this.#listening.abort();
    super.close();
  }

  /** Brings the screen in line with the game. */
  protected abstract follow(): void;

  /** Says something about the reader's latest move. */
  protected advise(advice: Html = ""): void {
    // A screen reader would repeat it.
    if (advice !== this.#shownAdvice) this.#advice.innerHTML = advice;
    this.#shownAdvice = advice;
  }

  #update(): void {
    this.panel.classList.toggle("won", this.panel.isWon);
    this.follow();
  }

  #showHint(): void {
    this.#hint.innerHTML = this.screen.hint!;
    this.#hintButton.hidden = true;
    this.#hint.focus({ preventScroll: true });
  }
}
