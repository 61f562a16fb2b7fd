// A screen on which the reader edits a round's code, beside the attack that beats it.
import { element } from "../dom";
import { replaceEdit } from "../saved-work/live/edits";
import type { Screen } from "./contract";
import { GameScene } from "./game-scene";
import { cellOf, type Chapter } from "./scene";

const SHOW_HARM = "<p>The picture shows your last attack. To see the run that fails, press <b>Show me</b> above it.</p>";

export class FixScene extends GameScene {
  /** Whether this screen has made the winning move, which the round's own screen mustn't show. */
  #hasAttacked = false;

  constructor(screen: Screen, chapter: Chapter, goOn: () => void) {
    super(screen, chapter, "Fix it, in C#", goOn, "Show the answer");
    // The stylesheet shows the one that applies.
    this.after.prepend(
      element("p", { className: "untested" }, "Press Run to test this code."),
      element("p", { className: "testing" }, "Testing your code…"));
  }

  override open(): void {
    const { cell, start } = this.screen.fix!;
    const design = this.borrow(cell, "editable");
    super.open();
    void this.chapter.editors.open(design, { at: design.isEdited ? 0 : start, scrolls: true });
    this.#hasAttacked = this.#isOriginal && !this.panel.isWon;
    if (this.#hasAttacked) this.panel.giveAway(this.screen.goal);
  }

  override close(): void {
    if (this.#hasAttacked && this.#isOriginal) this.panel.reset();
    super.close();
  }

  override reveal(): void {
    const { notebook, runner, session } = this.chapter;
    const { cell, answer } = this.screen.fix!;
    const design = cellOf(this.chapter, cell);
    this.panel.giveFixAway();
    if (design.isEdited) replaceEdit(session, design, answer);
    else notebook.setCode(design, answer);
    runner.run(design);
  }

  protected follow(): void {
    const isStale = this.chapter.notebook.isStale(cellOf(this.chapter, this.screen.cell));
    // The lesson describes code that works, so it goes when the verdict does.
    this.explain(this.panel.isFixed && !isStale);
    this.advise(this.panel.hasHarmToShow && !isStale ? SHOW_HARM : undefined);
  }

  get #isOriginal(): boolean {
    return this.chapter.notebook.hasOriginalCode(cellOf(this.chapter, this.screen.cell));
  }
}
