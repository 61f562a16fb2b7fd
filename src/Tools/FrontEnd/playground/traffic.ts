// The messages on the stage, and their labels.
import type { Packet } from "./contract";
import { type Label, placeLabels } from "./labels";
import { between, type Box, type Layout, overlap, translate, WIDTH } from "./layout";
import { pill, PILL_HEIGHT, pillWidth } from "./shapes";
import { clamp, classes, hue, prefersReducedMotion, svg } from "./view";

const LONGEST_LABEL = 22;
/** How far along its link a paused message may move to get out from behind a node. */
const NUDGES = [0, 0.07, -0.07, 0.14, -0.14, 0.21, -0.21, 0.28, -0.28, 0.35, -0.35];

interface Shown {
  packet: Packet;
  shape: SVGElement;
  label?: { shape: SVGElement; width: number; side?: number };
}

export class Traffic {
  readonly root = svg("g");

  readonly #shown = new Map<string, Shown>();

  update(messages: readonly Packet[], byVersion: boolean): void {
    // After a rewind, the same ID can belong to another message.
    const current = new Map(messages.map((one) => [`${one.id} ${one.from} ${one.to} ${one.label}`, one]));
    for (const [key, { shape }] of this.#shown) {
      if (current.has(key)) continue;
      shape.remove();
      this.#shown.delete(key);
    }
    for (const [key, packet] of current) {
      const shown = this.#shown.get(key) ?? this.#add(packet, byVersion);
      this.#shown.set(key, Object.assign(shown, { packet }));
    }
  }

  /**
   * Moves the messages to where they are at a time. While paused they keep clear of the nodes, where they can be read
   * and selected. With reduced motion they stay in the middle of their link.
   */
  animate(timeMs: number, isPlaying: boolean, layout: Layout, obstacles: readonly Box[]): void {
    const margin = prefersReducedMotion() ? 0.5 : isPlaying ? 0 : 0.3;
    const isClear = (mark: Box): boolean => !obstacles.some((box) => overlap(mark, box));
    const marks = [...this.#shown.values()].map(({ packet, shape }) => {
      const { from, to, sentMs, arrivesMs, lostMs = Infinity, isRoutine } = packet;
      const share = clamp((Math.min(timeMs, lostMs) - sentMs) / (arrivesMs - sentMs), margin, 1 - margin);
      const size = isRoutine ? 10 : 14;
      const markAt = (nudge: number): Box => ({
        ...between(layout.boxes.get(from)!, layout.boxes.get(to)!, clamp(share + nudge, 0, 1), 6),
        width: size, height: size,
      });
      const mark = (margin > 0 ? NUDGES.map(markAt).find(isClear) : undefined) ?? markAt(0);
      shape.setAttribute("transform", translate(mark));
      shape.setAttribute("tabindex", isPlaying ? "-1" : "0");
      shape.classList.toggle("lost", timeMs >= lostMs);
      return mark;
    });
    this.#moveLabels(marks, obstacles, { x: WIDTH / 2, y: layout.height / 2, width: WIDTH, height: layout.height });
  }

  #moveLabels(marks: readonly Box[], obstacles: readonly Box[], area: Box): void {
    const labeled = [...this.#shown.values()]
      .flatMap(({ label }, index) => label ? [{ label, mark: marks[index]! }] : []);
    const wanted = labeled.map(({ label: { width, side }, mark }): Label =>
      ({ mark, width, height: PILL_HEIGHT, side }));
    placeLabels(wanted, [...obstacles, ...marks], area).forEach((place, index) => {
      const { label, mark } = labeled[index]!;
      label.side = place?.side;
      label.shape.setAttribute("display", place ? "inline" : "none");
      if (place) label.shape.setAttribute("transform", translate({ x: place.x - mark.x, y: place.y - mark.y }));
    });
  }

  #add(packet: Packet, byVersion: boolean): Shown {
    const { id, from, to, shortLabel, version, isRoutine } = packet;
    const text = shortLabel.length > LONGEST_LABEL ? `${shortLabel.slice(0, LONGEST_LABEL - 1)}…` : shortLabel;
    const shape = this.root.appendChild(svg("g", {
      class: classes("pg-packet", hue(byVersion ? version : undefined), isRoutine && "routine"),
      role: "button", "aria-haspopup": "dialog", "aria-label": `Message from ${from} to ${to}: ${text}`,
      "data-message": id,
    },
    svg("circle", { class: "target", r: 16 }),
    svg("circle", { class: "dot", r: isRoutine ? 4 : 6.5 }),
    svg("path", { d: isRoutine ? "M-3-3L3 3M-3 3L3-3" : "M-5-5L5 5M-5 5L5-5" })));
    if (isRoutine) return { packet, shape };
    return { packet, shape, label: { shape: shape.appendChild(pill(text, "label")), width: pillWidth(text) } };
  }
}
