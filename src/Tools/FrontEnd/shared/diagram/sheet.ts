// One view of a diagram: its picture, its layout for phones, and what steps through it or plays it.
import { button, type Content, element } from "../../dom";
import { Screen } from "./film";
import { Frame } from "./frame";
import type { Drawing, Film, Passage, Playback, Step } from "./markers";
import { NarrowMap } from "./narrow-map";
import type { Playable } from "./pace";
import { Player } from "./player";
import { Projector } from "./projector";
import { Stepper } from "./stepper";
import { STACKED_BELOW } from "./styles";

export class Sheet {
  readonly root = element("div", { className: "view" });
  readonly controls = element("div", { className: "controls", role: "group", ariaLabel: "Step through the diagram" });
  /** Undefined for a picture that doesn't play. */
  readonly playable: Playable | undefined;
  readonly #zoom = button("Enlarge", () => this.#toggleZoom(), { className: "zoom", hidden: true });
  readonly #frames: Frame[];
  readonly #narrow: NarrowMap | undefined;

  /** @param image What shows the picture at `src`, with its alt text. */
  constructor(readonly drawing: Drawing, src: string, image: Content) {
    // A playback's image would play by itself, so a still copy takes its place and it stays only for its alt text.
    const still = drawing.playback?.still;
    const cover = still ? [element("img", { src: still, alt: "", className: "still" })] : [];
    const whole = new Frame({ x: 0, y: 0, width: drawing.width, height: drawing.height }, image, ...cover);
    this.#narrow = drawing.film?.narrow && new NarrowMap(drawing.film.narrow, drawing.film.darkRules);
    const parts = this.#narrow
      ? [this.#narrow.frame]
      : drawing.parts.map((part) => Frame.cropping(part, drawing, still ?? src));
    this.#frames = [whole, ...parts];
    for (const frame of this.#frames) frame.root.addEventListener("click", (event) => this.#tap(frame, event));
    whole.root.classList.add("whole");
    this.controls.part.add("controls");
    this.controls.append(this.#zoom);
    this.playable = this.#addControls();
    const stack = element("div", { className: "stacked" }, ...parts.map(({ root }) => root));
    this.root.style.width = `${Math.max(drawing.width, STACKED_BELOW)}px`;
    this.root.classList.toggle("panels", parts.length > 1 && drawing.steps.length > 0);
    this.root.append(stackedText(drawing.above), whole.root, stack, this.controls, stackedText(drawing.below));
  }

  /** Whether a map shows an earlier moment than its still picture. */
  get isRewound(): boolean {
    return this.root.classList.contains("rewound");
  }

  /** Those that have the image's coordinates. */
  get #imageFrames(): Frame[] {
    return this.#frames.filter((frame) => frame !== this.#narrow?.frame);
  }

  /** Takes a map to its still picture. */
  skipToEnd(): void {
    if (this.playable instanceof Projector) this.playable.press("End");
  }

  show(step: Step | undefined): void {
    for (const frame of this.#imageFrames) frame.show(step);
  }

  addLayers(): SVGSVGElement[] {
    return this.#frames.map((frame) => frame.addLayer());
  }

  #addControls(): Playable | undefined {
    const { steps, playback, film } = this.drawing;
    if (playback) return this.#addPlayer(playback);
    if (film) return film.beats.length > 1 ? this.#addProjector(film) : undefined;
    // Steps that hide nothing would only move a ring. The presenter view still uses them, to show their sentences.
    if (steps.length < 2 || steps.every(({ later }) => later.length === 0)) return undefined;
    const stepper = new Stepper(steps, (step) => this.show(step));
    this.controls.prepend(...stepper.buttons);
    this.controls.append(stepper.caption);
    this.#sendKeysTo(stepper);
    return stepper;
  }

  #addPlayer({ captions, position, layers }: Playback): Player {
    const player = new Player(captions, position, (frame) => {
      for (const each of this.#frames) each.paint(layers, frame);
    });
    this.controls.ariaLabel = "Play the run";
    this.controls.part.replace("controls", "player");
    this.controls.prepend(...player.inputs);
    this.controls.append(player.caption);
    return player;
  }

  #addProjector(film: Film): Projector {
    const layers = this.#imageFrames.map((frame) => frame.addLayer());
    // Most maps are never played, so their shapes are copied only when they're needed.
    let screens: Screen[] | undefined;
    const projector = new Projector(film.beats, (position) => {
      screens ??= layers.map((layer) => new Screen(film, layer));
      for (const screen of screens) screen.show(position);
      this.#narrow?.show(position);
      this.root.classList.toggle("rewound", position !== undefined);
    });
    this.controls.prepend(...projector.buttons, projector.caption);
    this.#sendKeysTo(projector);
    return projector;
  }

  #sendKeysTo(receiver: Stepper | Projector): void {
    this.controls.addEventListener("keydown", (event) => {
      if (event.altKey || event.ctrlKey || event.metaKey || !receiver.press(event.key)) return;
      event.preventDefault();
      event.stopPropagation();
    });
  }

  offerZoom(): void {
    const isStacked = this.#frames[1]?.root.checkVisibility();
    const isShrunk = (isStacked ? this.#frames.slice(1) : this.#frames.slice(0, 1)).some((frame) => frame.isShrunk);
    this.#zoom.hidden = !isShrunk;
    this.root.classList.toggle("shrunk", isShrunk);
    if (!isShrunk && this.root.matches(".enlarged")) this.#toggleZoom();
  }

  #tap(frame: Frame, { clientX }: MouseEvent): void {
    if (this.#zoom.hidden) return;
    const { left, width } = frame.root.getBoundingClientRect();
    this.#toggleZoom();
    frame.center((clientX - left) / width);
  }

  #toggleZoom(): void {
    const isEnlarged = this.root.classList.toggle("enlarged");
    this.#zoom.textContent = isEnlarged ? "Fit" : "Enlarge";
    for (const { root } of this.#frames) root.tabIndex = isEnlarged && root.scrollWidth > root.clientWidth ? 0 : -1;
  }
}

function paragraph({ kind, text, number, isHarm }: Passage): HTMLElement {
  const badge = number > 0 ? [element("b", {}, `${number}`)] : [];
  return element("p", { className: isHarm ? `${kind} harm` : kind }, ...badge, text);
}

function stackedText(passages: Passage[]): HTMLElement {
  const paragraphs = passages.filter(({ text }) => text).map(paragraph);
  return element("div", { className: "stacked", ariaHidden: "true" }, ...paragraphs);
}
