// A screen on which the reader attacks a design.
import type { Screen } from "./contract";
import { editedNotice } from "./edited-notice";
import { GameScene } from "./game-scene";
import { explainMiss } from "./near-miss";
import { cellOf, type Chapter } from "./scene";

const EDITED = "You've changed this round's code, so it may be unbeatable.";

export class RoundScene extends GameScene {
  readonly #edited: HTMLElement;

  constructor(screen: Screen, chapter: Chapter, label: string, goOn: () => void) {
    super(screen, chapter, label, goOn, "Show me");
    this.#edited = editedNotice(chapter, cellOf(chapter, screen.cell), EDITED, () => this.follow());
    this.after.prepend(this.#edited);
  }

  override reveal(): void {
    // The lesson doesn't wait for the move, which needs the engine after an edit.
    super.reveal();
    this.panel.giveAway(this.screen.goal);
  }

  protected follow(): void {
    const { panel, chapter, screen } = this;
    const isOriginal = chapter.notebook.editsBehind(cellOf(chapter, screen.cell)).length === 0;
    this.#edited.hidden = isOriginal;
    if (panel.isWon || panel.hasEarned("won")) this.explain(true);
    const { attempt } = panel;
    // The explanations describe the book's code.
    this.advise(attempt && isOriginal ? explainMiss(screen.misses, attempt) : undefined);
  }
}
