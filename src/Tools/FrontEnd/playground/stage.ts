// The picture of the cluster. Its nodes, keys and messages are buttons that open a menu.
import type { ClusterNode, Frame, Timer } from "./contract";
import { between, type Box, grow, type Layout, layOut, onRing, translate, WIDTH } from "./layout";
import {
  clientShape, keyShape, linkShape, monitorShape, nodeShape, PILL_HEIGHT, pillWidth, rectangle, ringShape,
  stripePatterns, timerShape,
} from "./shapes";
import { Traffic } from "./traffic";
import { type Act, clamp, colorsByVersion, isSlow, pairsOf, svg, type View, whenChanged } from "./view";

/** One part of the picture. Its root stays while its content is redrawn, so it keeps the focus and a click. */
interface Layer {
  root: SVGElement;
  content: SVGElement;
  shownData?: string;
}

export interface StageListener {
  act: Act;
  /** Opens the menu for an element with a data-node, data-key or data-message. */
  select(target: SVGElement): void;
  /** The pointer is down on a message. */
  grab(): void;
}

export class Stage implements View {
  readonly root = svg("svg", { class: "pg-stage", role: "group", "aria-label": "The cluster" });

  readonly #traffic = new Traffic();
  readonly #wires = svg("g", { "aria-hidden": "true" });
  readonly #parts = svg("g");
  readonly #layers = new Map<string, Layer>();
  readonly #timers = new Map<string, { shape: SVGElement; timer?: Timer }>();
  #grabbed: SVGElement | null = null;
  #layout!: Layout;
  #obstacles: Box[] = [];

  readonly #reset = whenChanged<Frame["setup"]>(() => {
    this.#layers.clear();
    this.#timers.clear();
    this.#wires.replaceChildren();
    this.#parts.replaceChildren();
    this.root.setAttribute("viewBox", `0 0 ${WIDTH} ${this.#layout.height}`);
  });

  constructor(private readonly listener: StageListener, private readonly isCompact: boolean) {
    // Messages pass behind the nodes, so they never hide a name or a value.
    this.root.append(stripePatterns(), this.#wires, this.#traffic.root, this.#parts);
    // A moving message is no longer under the pointer when the click ends.
    this.root.addEventListener("pointerdown", ({ target }) => {
      this.#grabbed = (target as Element).closest("[data-message]");
      if (this.#grabbed) listener.grab();
    });
    this.root.addEventListener("click", ({ target }) => this.#activate(this.#grabbed ?? target as Element));
    this.root.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      this.#activate(event.target as Element);
    });
  }

  update(frame: Frame): void {
    const { nodes, ring, setup } = frame;
    const byVersion = colorsByVersion(frame);
    this.#layout = layOut(frame, this.isCompact);
    this.#obstacles = this.#findObstacles(frame);
    this.#reset(setup);
    if (ring) this.#showRing(frame);
    else this.#showLinks(frame);
    if (setup.hasMonitor) this.#showPart("monitor", null, monitorShape);
    nodes.forEach((node, index) => this.#showNode(node, ring && index));
    for (const name of ["Ann", "Bob"]) {
      const request = frame.latest.find(({ person }) => person === name);
      const { root } = this.#showPart(name, request, (box) => clientShape(name, box, byVersion, request));
      this.#showTimer(name, root, request?.timer);
    }
    this.#showClientLinks(frame);
    this.#traffic.update(frame.messages, byVersion);
  }

  animate(timeMs: number, isPlaying: boolean): void {
    this.#traffic.animate(timeMs, isPlaying, this.#layout, this.#obstacles);
    for (const { shape, timer } of this.#timers.values()) {
      shape.setAttribute("stroke-dasharray", `${timer ? shareLeft(timer, timeMs).toFixed(3) : 0} 2`);
    }
  }

  #activate(target: Element): void {
    this.#grabbed = null;
    const chosen = target.closest<SVGElement>("[data-action], [role=button]");
    if (chosen?.dataset.action) this.listener.act(chosen.dataset.action);
    else if (chosen) this.listener.select(chosen);
  }

  /** What a label must not cover: every part with the pills on its edges, and the marks on links and rings. */
  #findObstacles({ slowLinks, ring, nodes }: Frame): Box[] {
    const parts = [...this.#layout.boxes].map(([name, box]) => nodes.some((node) => node.name === name)
      ? { ...box, width: box.width + (box.isRound ? 20 : 4), height: box.height + PILL_HEIGHT + 10 }
      : grow(box, 3));
    const badges = slowLinks.map(([one, other]) =>
      ({ ...between(this.#box(one), this.#box(other), 0.5), width: pillWidth("slow"), height: PILL_HEIGHT }));
    const keys = ring?.keys.map(({ position }) => ({ ...onRing(position), width: 16, height: 16 })) ?? [];
    return [...parts, ...badges, ...keys];
  }

  #showNode(node: ClusterNode, ringIndex: number | undefined): void {
    const { name, isStale, state: { timer } } = node;
    const drawn = { ...node, state: { ...node.state, timer: undefined } };
    const layer = this.#showPart(name, drawn, (box) => nodeShape(node, box, ringIndex));
    this.#makeButton(layer, "node", name, isStale ? "out of date" : null);
    this.#showTimer(name, layer.root, timer);
  }

  #showRing({ ring, nodes }: Frame): void {
    const names = nodes.map(({ name }) => name);
    this.#show(this.#wires, "ring", ring, () => ringShape(ring!, names));
    for (const key of ring!.keys) {
      const layer = this.#showPart(key.key, key, (box) => keyShape(key, box, names.indexOf(key.owner)));
      this.#makeButton(layer, "key", key.key, `A key on ${key.owner}${key.isStale ? ", out of date" : ""}`);
    }
  }

  #showLinks(frame: Frame): void {
    for (const [one, other] of pairsOf(frame.nodes)) {
      const slow = isSlow(frame, one.name, other.name);
      const state = one.isPartitioned !== other.isPartitioned ? "cut" : slow ? "slow" : "normal";
      const action = state === "cut" ? undefined : `${slow ? "restore" : "slow"}.${one.name}.${other.name}`;
      this.#show(this.#wires, `${one.name} ${other.name}`, state,
        () => linkShape(this.#box(one.name), this.#box(other.name), state, action));
    }
    for (const { name, isPartitioned } of frame.setup.hasMonitor ? frame.nodes : []) {
      this.#show(this.#wires, `monitor ${name}`, isPartitioned,
        () => linkShape(this.#box("monitor"), this.#box(name), isPartitioned ? "cut" : "normal"));
    }
  }

  /** Ties each person to the node of their latest request. */
  #showClientLinks({ latest }: Frame): void {
    for (const name of ["Ann", "Bob"]) {
      const node = latest.find(({ person }) => person === name)?.node;
      this.#show(this.#wires, `${name} link`, node,
        () => node ? linkShape(this.#box(name), this.#box(node), "client") : svg("g"));
    }
  }

  #showTimer(name: string, parent: SVGElement, timer: Timer | undefined): void {
    const shape = this.#timers.get(name)?.shape ?? parent.insertBefore(timerShape(this.#box(name)), parent.firstChild);
    this.#timers.set(name, { shape, timer });
  }

  /** The button's name is its visible text, for voice control. The description says what only color and stripes show. */
  #makeButton({ root }: Layer, kind: "node" | "key", name: string, description: string | null): void {
    if (root.ariaDescription !== description) root.ariaDescription = description;
    if (root.role) return;
    Object.assign(root, { role: "button", ariaHasPopup: "dialog", tabIndex: 0 });
    root.dataset[kind] = name;
    root.append(rectangle(grow(this.#box(name), 4), 10, "target"));
  }

  #showPart(name: string, data: unknown, draw: (box: Box) => SVGElement): Layer {
    const isNew = !this.#layers.has(name);
    const layer = this.#show(this.#parts, name, data, () => draw(this.#box(name)));
    if (isNew) layer.root.setAttribute("transform", translate(this.#box(name)));
    return layer;
  }

  #show(parent: SVGElement, name: string, data: unknown, draw: () => SVGElement): Layer {
    let layer = this.#layers.get(name);
    if (!layer) {
      const root = parent.appendChild(svg("g"));
      this.#layers.set(name, layer = { root, content: root.appendChild(svg("g")) });
    }
    const current = JSON.stringify([data]);
    if (current !== layer.shownData) layer.content.replaceChildren(draw());
    layer.shownData = current;
    return layer;
  }

  #box(name: string): Box {
    return this.#layout.boxes.get(name)!;
  }
}

function shareLeft({ setMs, dueMs, from, to }: Timer, timeMs: number): number {
  return from + (to - from) * clamp((timeMs - setMs) / (dueMs - setMs || 1), 0, 1);
}
