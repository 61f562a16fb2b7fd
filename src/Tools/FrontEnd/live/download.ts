// Shows how much of C# has been downloaded to a reader who is waiting for it.
import { type Content, element } from "../dom";
import { addNotice } from "../saved-work/ui";
import { formatMegabytes } from "./format";

export function describeDownload(loaded: number, total: number): Content[] {
  const bar = element("progress", { value: loaded / total, ariaLabel: "Loading C#" });
  return [bar, ` Downloading C# (first run only): ${formatMegabytes(loaded)} of ${formatMegabytes(total)} MB`];
}

/** A control can be a screen away from its cell's status line, so its progress is at the bottom of the window. */
export class Download {
  // It changes several times a second, which is too often for an alert.
  readonly #notice = Object.assign(addNotice("download"), { role: null });
  #isUnderWay = false;
  #waitingMoves = 0;

  update(loaded: number, total: number): void {
    this.#isUnderWay = loaded < total;
    this.#notice.replaceChildren(...describeDownload(loaded, total));
    this.#render();
  }

  end(): void {
    this.#isUnderWay = false;
    this.#render();
  }

  async showDuring<Result>(move: Promise<Result>): Promise<Result> {
    this.#waitingMoves++;
    this.#render();
    try {
      return await move;
    } finally {
      this.#waitingMoves--;
      this.#render();
    }
  }

  #render(): void {
    this.#notice.hidden = !this.#isUnderWay || this.#waitingMoves === 0;
  }
}
