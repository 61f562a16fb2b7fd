// The menu that opens on a node, a key or a message.
import { button, type Content, element } from "../dom";
import type { ClusterNode, Frame } from "./contract";
import type { Player } from "./player";
import { type Act, clamp, formatMs, isSlow, type View } from "./view";

const MARGIN_PX = 8;

export class Menu implements View {
  readonly root = element("div", { className: "pg-menu", popover: "auto", role: "dialog", tabIndex: -1 });

  #target: SVGElement | undefined;

  constructor(private readonly player: Player, private readonly act: Act) {
    this.root.addEventListener("keydown", (event) => this.#moveFocus(event));
    // Tabbing out of the menu closes it, as a click outside does.
    this.root.addEventListener("focusout", ({ relatedTarget }) => {
      if (relatedTarget instanceof Node && !this.root.contains(relatedTarget)) setTimeout(() => this.#closeIfLeft());
    });
  }

  async open(target: SVGElement): Promise<void> {
    const { node, key, message } = target.dataset;
    const content = node ? this.#nodeItems(node) : key ? this.#keyItems(key)
      : await this.#messageItems(Number(message));
    if (!target.isConnected || content.length === 0) return;
    this.root.hidePopover();
    this.#target = target;
    this.root.ariaLabel = node ?? key ?? target.ariaLabel;
    this.root.replaceChildren(...content);
    // The browser returns the focus here when the menu closes.
    target.focus({ preventScroll: true });
    this.root.showPopover();
    this.#moveTo(target.getBoundingClientRect());
    (this.root.querySelector("button") ?? this.root).focus({ preventScroll: true });
  }

  /** Closes the menu of something that is gone, such as a message that has arrived. */
  update(): void {
    if (this.#target?.isConnected !== false) return;
    this.#target = undefined;
    this.root.hidePopover();
  }

  #nodeItems(name: string): Content[] {
    const { frame } = this.player;
    const node = frame.nodes.find((one) => one.name === name)!;
    const crash = node.isDown ? this.#item("Restart", `restart.${name}`) : this.#item("Crash", `crash.${name}`);
    if (!frame.ring) return [heading(name, node.state.detail), ...this.#replicaItems(frame, node, crash)];
    const owned = frame.ring.keys.filter(({ owner }) => owner === name).map(({ key }) => key);
    const membership = frame.ring.members.includes(name)
      ? this.#item("Remove from the ring", `leave.${name}`) : this.#item("Add to the ring", `join.${name}`);
    return [heading(name, `owns ${owned.join(", ") || "no keys"}`), row(membership, crash)];
  }

  #replicaItems(frame: Frame, { name, isPartitioned }: ClusterNode, crash: HTMLElement): Content[] {
    const links = frame.nodes.filter((other) => other.name !== name).map(({ name: other }) => {
      const slow = isSlow(frame, name, other);
      return this.#item(other, `${slow ? "restore" : "slow"}.${name}.${other}`,
        { ariaPressed: String(slow), ariaLabel: `Slow link to ${other}` });
    });
    return [
      row(this.#item("Write here", `write.${name}`), this.#item("Read here", `read.${name}`)),
      row(isPartitioned ? this.#item("Rejoin", `rejoin.${name}`) : this.#item("Partition", `partition.${name}`), crash),
      element("p", { className: "pg-quiet" }, "Slow link to"),
      row(...links),
    ];
  }

  #keyItems(name: string): Content[] {
    const { owner, value } = this.player.frame.ring!.keys.find(({ key }) => key === name)!;
    return [heading(name, `${value ?? "missing"} on ${owner}`),
      row(this.#item("Write", `write.${name}`), this.#item("Read", `read.${name}`))];
  }

  async #messageItems(id: number): Promise<Content[]> {
    const fields = await this.player.inspect(id);
    const packet = this.player.frame.messages.find((one) => one.id === id);
    if (!fields || !packet) return [];
    const { from, to, label, sentMs, arrivesMs, lostMs } = packet;
    const fate = lostMs === undefined ? `arrives at ${formatMs(arrivesMs)}` : "never arrives";
    return [
      heading(label, `${from} → ${to}`),
      element("dl", { translate: false },
        ...fields.flatMap(({ name, value }) => [element("dt", {}, name), element("dd", {}, value)])),
      element("p", { className: "pg-quiet" }, `Sent at ${formatMs(sentMs)}, ${fate}.`),
      ...lostMs === undefined ? [row(this.#item("Drop", `drop.${id}`))] : [],
    ];
  }

  #item(label: string, action: string, properties: Partial<HTMLButtonElement> = {}): HTMLElement {
    const item = button(label, () => {
      this.root.hidePopover();
      this.act(action);
    }, properties);
    item.dataset.action = action;
    return item;
  }

  /** Below the target, or above it if the window ends there. */
  #moveTo({ left, width, top, bottom }: DOMRect): void {
    const { offsetWidth, offsetHeight, style } = this.root;
    const maxLeft = document.documentElement.clientWidth - offsetWidth - MARGIN_PX;
    const fitsBelow = bottom + offsetHeight + MARGIN_PX <= innerHeight;
    style.left = `${scrollX + clamp(left + (width - offsetWidth) / 2, MARGIN_PX, maxLeft)}px`;
    style.top = `${scrollY + (fitsBelow ? bottom : Math.max(MARGIN_PX, top - offsetHeight))}px`;
  }

  #moveFocus(event: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const items = [...this.root.querySelectorAll("button")];
    items.at((items.indexOf(event.target as HTMLButtonElement) + step) % items.length)?.focus();
  }

  #closeIfLeft(): void {
    if (!this.root.contains(document.activeElement)) this.root.hidePopover();
  }
}

const row = (...items: Content[]): HTMLElement => element("div", { className: "pg-buttons" }, ...items);

const heading = (name: string, detail: string): HTMLElement =>
  element("p", {}, element("strong", {}, name), " ", element("span", { className: "pg-quiet" }, detail));
