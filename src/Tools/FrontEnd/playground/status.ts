// The lines below the stage: why the run has paused, why a request failed, and how to read the picture.
import { element } from "../dom";
import type { Frame } from "./contract";
import type { Player } from "./player";
import { setText, type View, whenChanged } from "./view";

export class Status implements View {
  readonly #pause = element("p", { className: "pg-pause", role: "status" });
  readonly #failures = element("div", { className: "pg-failures" });
  readonly #legend = element("p", { className: "pg-quiet" });
  readonly root = element("div", { className: "pg-status" }, this.#failures, this.#pause, this.#legend);

  readonly #showFailures = whenChanged<string[]>((failures) =>
    this.#failures.replaceChildren(...failures.map((text) => element("p", {}, text))));

  /** The compact version has a verdict of its own in this place, so it leaves out the legend. */
  constructor(private readonly player: Player, private readonly isLoading: () => boolean, isCompact: boolean) {
    this.#legend.hidden = isCompact;
  }

  update(frame: Frame): void {
    const { pauseReason } = this.player;
    const pause = pauseReason ? `Paused because ${pauseReason}` : "";
    setText(this.#pause, this.isLoading() ? "Starting the simulator…" : pause);
    this.#showFailures(frame.latest.flatMap(({ failure }) => failure ?? []));
    setText(this.#legend, legendOf(frame));
  }
}

function legendOf({ ring, nodes }: Frame): string {
  if (ring) return "Click a key or a node for its actions. A key belongs to the next virtual node (tick), clockwise.";
  const key = nodes[0]!.state.log ? "A node starts an election when its ring runs out." : "Stripes mean out of date.";
  return `Click a node to use it or break it, or a message to look inside. ${key}`;
}
