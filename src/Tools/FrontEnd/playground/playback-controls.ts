// Play, pause, step, speed, rewind and heal.
import { button, element } from "../dom";
import type { Frame } from "./contract";
import type { Player } from "./player";
import { type Act, formatMs, setText, type View } from "./view";

const SPEEDS = [0.25, 0.5, 1, 2, 4];

export class PlaybackControls implements View {
  readonly root = element("div", { className: "pg-playback", role: "group", ariaLabel: "Playback" });

  readonly #play: HTMLButtonElement;
  readonly #heal: HTMLButtonElement;
  readonly #slider = element("input", { type: "range", step: "2", ariaLabel: "Rewind" });
  readonly #clock = element("span", { className: "pg-clock" });
  #isDragging = false;

  constructor(private readonly player: Player, act: Act, restart: () => void, isCompact: boolean) {
    this.#play = button("Play", () => player.isPlaying ? player.pause() : player.play(), { className: "pg-play" });
    const speed = element("select", { ariaLabel: "Speed" },
      ...SPEEDS.map((value) => new Option(`${value}×`, String(value), value === 1, value === 1)));
    speed.addEventListener("change", () => { player.speed = Number(speed.value); });
    this.#slider.addEventListener("input", () => player.seek(this.#slider.valueAsNumber));
    this.#slider.addEventListener("pointerdown", () => { this.#isDragging = true; });
    for (const type of ["pointerup", "pointercancel"]) addEventListener(type, () => { this.#isDragging = false; });

    const step = button("Step", () => player.step());
    const undo = button("Undo", () => void player.reset({ name: "undo" }));
    this.#heal = button("Heal the network", () => act("heal"), { className: "pg-heal" });
    const buttons = [this.#play, ...isCompact ? [] : [step, speed, undo], button("Start over", restart)];
    this.root.append(element("div", { className: "pg-buttons" }, ...buttons));
    if (!isCompact) this.root.append(element("div", { className: "pg-time" }, this.#slider, this.#clock, this.#heal));
  }

  update({ clock: { startMs, nowMs, endMs }, nodes, messages, slowLinks, ring }: Frame): void {
    this.#heal.hidden = ring !== undefined;
    this.#heal.ariaDisabled = String(slowLinks.length === 0 && !nodes.some(({ isPartitioned }) => isPartitioned));
    setText(this.#play, this.player.isPlaying ? "Pause" : "Play");
    this.#play.classList.toggle("playing", this.player.isPlaying);
    // With nothing in flight, Play would change nothing, and the next move is on the picture.
    this.#play.classList.toggle("idle", messages.length === 0 && !this.player.isPlaying);
    setText(this.#clock, formatMs(nowMs));
    if (this.#isDragging) return;
    Object.assign(this.#slider, { min: startMs, max: endMs, value: nowMs, ariaValueText: formatMs(nowMs) });
  }
}
