// The cells that give one game away, which stay folded until the reader wins it or asks. See Explanation.cs.
import { required } from "../../dom";

export class Explanation {
  /** It's saved like a prediction that the reader skipped, under a key that no cell has. */
  readonly key: string;
  readonly folded: HTMLElement[];
  readonly #prompts: HTMLElement[];

  /** @param game The key of the cell with the game's controls. */
  constructor(readonly game: string) {
    this.key = `explanation:${game}`;
    this.folded = [...document.querySelectorAll<HTMLElement>(`[data-explains="${CSS.escape(game)}"]`)];
    this.#prompts = [...document.querySelectorAll<HTMLElement>(`.show-explanation[data-game="${CSS.escape(game)}"]`)];
  }

  static findAll(): Explanation[] {
    const games = [...document.querySelectorAll<HTMLElement>(".show-explanation")].map(({ dataset }) => dataset.game!);
    return [...new Set(games)].map((game) => new Explanation(game));
  }

  get isClosed(): boolean {
    return this.#prompts[0]!.isConnected;
  }

  /** Calls the listener when the reader wins the game or presses the button. */
  onRequest(listener: () => void): void {
    document.querySelector(`.cell[data-key="${CSS.escape(this.game)}"]`)?.addEventListener("goalmet", listener);
    for (const prompt of this.#prompts) {
      const first = prompt.nextElementSibling as HTMLElement;
      required(prompt, "button").addEventListener("click", () => {
        listener();
        // The button had the focus, and a screen reader should continue with the text.
        first.tabIndex = -1;
        first.focus({ preventScroll: true });
      });
    }
  }

  reveal(): void {
    for (const prompt of this.#prompts) prompt.remove();
    this.setFolded(false);
    document.dispatchEvent(new Event("unfolded"));
  }

  setFolded(isFolded: boolean): void {
    for (const part of this.folded) part.classList.toggle("folded", isFolded);
  }

  drawCharts(): Promise<unknown> {
    return Promise.all(this.folded.map(async (part) => window.drawCharts?.(part)));
  }
}
