// A screen on which the reader attacks a design.
import { element } from "../dom";
import { replaceEdit } from "../saved-work/live/edits";
import { workButton } from "../saved-work/ui";
import type { Screen } from "./contract";
import { GameScene } from "./game-scene";
import { explainMiss } from "./near-miss";
import { cellOf, type Chapter } from "./scene";

const EDITED = "You've changed this round's code, so it may be unbeatable. ";

export class RoundScene extends GameScene {
  readonly #edited = element("p", { className: "edited" }, EDITED,
    workButton("Restore the original", () => this.#restore()));

  constructor(screen: Screen, chapter: Chapter, label: string, goOn: () => void) {
    super(screen, chapter, label, goOn, "Show me");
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

  #restore(): void {
    const { notebook, runner, session } = this.chapter;
    const game = cellOf(this.chapter, this.screen.cell);
    for (const cell of notebook.editsBehind(game)) replaceEdit(session, cell, cell.original);
    // Otherwise the cells would get their code only after this.
    session.refresh();
    if (notebook.isStale(game)) runner.run(game);
    this.follow();
  }
}
