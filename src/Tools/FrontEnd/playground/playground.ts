// Puts the playground together. Its root element has data-state: idle, loading, ready or failed.
import { button, element } from "../dom";
import { Briefing } from "./briefing";
import type { Catalog, Command, Frame } from "./contract";
import { Demo } from "./demo";
import { EventLog } from "./event-log";
import { Menu } from "./menu";
import { saveForOffline } from "./offline";
import { PlaybackControls } from "./playback-controls";
import { Player, type PlayerListener } from "./player";
import { RaftLogs } from "./raft-logs";
import { Simulator } from "./simulator";
import { saveIfSolved } from "./solved";
import { Stage } from "./stage";
import { Status } from "./status";
import { Toolbar } from "./toolbar";
import { VerdictView } from "./verdict";
import { prefersReducedMotion, type View } from "./view";

/** After a longer gap, as in a background tab, the run continues where it was instead of catching up. */
const LONGEST_FRAME_MS = 100;

export class Playground implements PlayerListener {
  readonly #simulator = new Simulator();
  readonly #player: Player;
  readonly #stage: Stage;
  readonly #log: EventLog;
  readonly #views: View[];
  readonly #notice = element("div", { className: "pg-notice", role: "alert" });
  #isAnimating = false;

  /** The compact version, on the front page, has the first mission and downloads nothing until the reader uses it. */
  constructor(private readonly root: HTMLElement, private readonly catalog: Catalog, isCompact: boolean) {
    const player = this.#player = new Player(this.#simulator, catalog.first, this);
    const act = (action: string): void => this.#act(action);
    const menu = new Menu(player, act);
    const playback = new PlaybackControls(player, act, () => void this.#start({ name: "restart" }), isCompact);
    const status = new Status(player, () => root.dataset.state === "loading", isCompact);
    this.#stage = new Stage({ act, select: (target) => void menu.open(target), grab: () => player.grab() }, isCompact);
    this.#log = new EventLog(!isCompact);
    this.#views = [this.#stage, menu, playback, status];
    const picture = element("div", { className: "pg-picture" }, this.#stage.root, menu.root);
    root.dataset.state = "idle";
    if (isCompact) this.#showDemo(picture, playback.root, status.root);
    else this.#showPage(element("div", { className: "pg-scene" }, playback.root, picture, status.root));
    this.change();
  }

  change(): void {
    const { frame, isPlaying, timeMs } = this.#player;
    if (isPlaying && this.root.dataset.state === "idle") this.root.dataset.state = "loading";
    for (const view of this.#views) view.update(frame);
    this.#stage.animate(timeMs, isPlaying);
    if (isPlaying && !this.#isAnimating) this.#animate(performance.now());
  }

  frame(frame: Frame, command: Command): void {
    if (this.root.dataset.state !== "ready") void saveForOffline(this.root);
    this.root.dataset.state = "ready";
    if (command.name !== "advance") this.#notice.replaceChildren();
    this.#log.add(frame);
    // The last goal is always reached with a new line in the log.
    if (frame.log.length > 0) saveIfSolved(this.catalog, frame);
  }

  refused(message: string): void {
    this.#notice.replaceChildren(element("p", {}, message), button("Dismiss", () => this.#notice.replaceChildren()));
  }

  failed({ message }: Error): void {
    this.root.dataset.state = "failed";
    this.#notice.replaceChildren(
      element("p", {}, `The simulator has stopped. ${message}`), button("Reload", () => location.reload()));
  }

  #showDemo(picture: HTMLElement, playback: HTMLElement, status: HTMLElement): void {
    const demo = new Demo(this.catalog, this.#player);
    this.#views.push(demo);
    playback.append(element("a", { href: "playground.html" }, "Full playground"));
    this.root.replaceChildren(this.#notice, demo.root, picture, demo.verdict, playback, status, this.#log.root);
    const load = (): void => void this.#simulator.load();
    demo.root.querySelector(".pg-steps")!.addEventListener("pointerenter", load);
    this.root.addEventListener("focusin", load);
  }

  #showPage(scene: HTMLElement): void {
    const configure = (argument: string): void => void this.#start({ name: "configure", argument });
    const toolbar = new Toolbar(this.catalog, this.#player);
    const briefing = new Briefing(this.catalog, this.#player, configure);
    const [verdict, logs] = [new VerdictView(), new RaftLogs()];
    this.#views.push(toolbar, briefing, verdict, logs);
    this.root.replaceChildren(
      element("header", {}, element("h1", {}, "Playground"), toolbar.root), this.#notice, briefing.root, scene,
      briefing.help, element("div", { className: "pg-side" }, verdict.root, logs.root, this.#log.root));

    // Other fragments, such as the skip link's, are IDs on the page.
    const isLink = (): boolean => location.hash.includes("=");
    const open = (): void => void this.#start({ name: "open", argument: isLink() ? location.hash.slice(1) : "" });
    addEventListener("hashchange", () => {
      if (!isLink() && location.hash !== "") return;
      // On a phone, the link to the next mission is far below its brief.
      scrollTo(0, 0);
      open();
    });
    this.root.dataset.state = "loading";
    this.root.classList.toggle("opening", isLink());
    open();
  }

  #act(action: string): void {
    if (this.root.dataset.state === "idle") this.root.dataset.state = "loading";
    void this.#player.act(action);
    this.change();
  }

  /** Starts a run. It plays by itself if there is background traffic to watch, unless it's a shared run. */
  async #start(command: Command): Promise<void> {
    const frame = (await this.#player.reset(command))?.frame;
    this.root.classList.remove("opening");
    if (frame?.messages.length && frame.clock.nowMs === frame.clock.startMs && !prefersReducedMotion()) {
      this.#player.play();
    }
  }

  #animate(previous: number): void {
    this.#isAnimating = this.#player.isPlaying;
    if (!this.#isAnimating) return;
    requestAnimationFrame((now) => {
      this.#player.tick(Math.max(0, Math.min(now - previous, LONGEST_FRAME_MS)));
      this.#stage.animate(this.#player.timeMs, this.#player.isPlaying);
      this.#animate(now);
    });
  }
}
