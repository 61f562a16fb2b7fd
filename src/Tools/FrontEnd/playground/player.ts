// Turns real time into virtual time, and the reader's choices into commands. It doesn't touch the DOM.
import type { Command, Frame, Reply } from "./contract";
import type { CommandTarget } from "./simulator";

/** At 1×, a message that takes 20 ms is on screen for half a second. */
const VIRTUAL_MS_PER_REAL_MS = 0.04;
/** Session.TickMs. */
const TICK_MS = 2;
/** If the simulator falls this far behind, the animation waits for it. */
const MAX_LEAD_MS = 20;
/** Longer than any timeout, so a cluster that has been silent for this long has nothing left to do. */
const IDLE_MS = 600;
/** While a client waits for a timeout and no message is moving, time passes this much faster. */
const WAITING_SPEEDUP = 3;

export interface PlayerListener {
  /** The frame or the playback state has changed. */
  change(): void;
  /** Called once for each frame, before `change`. */
  frame(frame: Frame, command: Command): void;
  refused(message: string): void;
  failed(error: Error): void;
}

export class Player {
  frame: Frame;
  /** The time to draw. It runs slightly ahead of the frame, so that motion is smooth. */
  timeMs: number;
  speed = 1;
  isPlaying = false;
  /** Why the run stopped by itself, in words that follow "Paused because". */
  pauseReason: string | undefined;

  /** An action resumes a run that paused by itself, but not one that the reader paused. */
  #isHeld = false;
  #pending = 0;
  #busyAtMs = 0;
  #wantedSteps = 0;
  #seekMs: number | undefined;

  constructor(
    private readonly simulator: CommandTarget,
    first: Frame,
    private readonly listener: PlayerListener,
  ) {
    this.frame = first;
    this.timeMs = first.clock.nowMs;
  }

  /** How many steps of the walkthrough the reader has asked for. */
  get wantedSteps(): number {
    return this.#wantedSteps;
  }

  play(): void {
    this.#isHeld = false;
    this.#resume();
  }

  pause(): void {
    this.#isHeld = true;
    this.#stop();
  }

  /** Pauses for a look at a message. The next action resumes the run, unless the reader had paused it. */
  grab(): void {
    if (this.isPlaying) this.#stop("you selected a message.");
  }

  async inspect(id: number): Promise<Reply["fields"]> {
    this.grab();
    return (await this.#send({ name: "inspect", argument: id }))?.fields;
  }

  /** Call this for each animation frame while playing. */
  tick(elapsedMs: number): void {
    if (!this.isPlaying) return;
    const { clock: { nowMs }, messages, latest } = this.frame;
    const isWaiting = messages.length === 0 && latest.some(({ status }) => status === "waiting");
    const speed = this.speed * (isWaiting ? WAITING_SPEEDUP : 1);
    this.timeMs = Math.min(this.timeMs + elapsedMs * VIRTUAL_MS_PER_REAL_MS * speed, nowMs + MAX_LEAD_MS);
    if (this.#pending === 0 && this.timeMs >= nowMs + TICK_MS) {
      void this.#send({ name: "advance", argument: Math.floor(this.timeMs) });
    }
  }

  async act(action: string): Promise<void> {
    const reply = await this.#send({ name: "act", argument: action });
    if (reply && !reply.error && !this.#isHeld) this.#resume();
  }

  /** Performs the walkthrough up to a step, each one as soon as the cluster is ready for it. */
  walkTo(steps: number): void {
    const { mission, clock } = this.frame;
    // The walkthrough assumes a healthy cluster.
    if (this.#wantedSteps === 0 && mission?.steps === 0 && clock.actions > 0) void this.#send({ name: "restart" });
    this.#wantedSteps = Math.max(this.#wantedSteps, steps);
    this.play();
    this.#continue();
  }

  step(): void {
    this.pause();
    void this.#send({ name: "step" });
  }

  /** While the slider is being dragged, only its latest position is replayed. */
  seek(timeMs: number): void {
    this.#wantedSteps = 0;
    this.#seekMs = timeMs;
    this.#stop();
    this.#continue();
  }

  /** Replaces the run, or part of it. */
  async reset(command: Command): Promise<Reply | undefined> {
    this.#wantedSteps = 0;
    this.#isHeld = false;
    this.#stop();
    return this.#send(command);
  }

  export(): Promise<Reply | undefined> {
    this.#stop(this.pauseReason);
    return this.#send({ name: "export" });
  }

  #resume(): void {
    this.isPlaying = true;
    this.pauseReason = undefined;
    this.#busyAtMs = this.frame.clock.nowMs;
    this.listener.change();
  }

  #stop(reason?: string): void {
    this.isPlaying = false;
    this.pauseReason = reason;
    this.timeMs = this.frame.clock.nowMs;
    this.listener.change();
  }

  async #send(command: Command): Promise<Reply | undefined> {
    this.#pending++;
    let reply: Reply;
    try {
      reply = await this.simulator.send(command);
    } catch (error) {
      this.#stop();
      this.listener.failed(error as Error);
      return undefined;
    } finally {
      this.#pending--;
    }
    if (reply.frame) this.#show(reply.frame, command);
    if (reply.error) {
      this.#wantedSteps = 0;
      this.listener.refused(reply.error);
    }
    this.listener.change();
    this.#continue();
    return reply;
  }

  #show(frame: Frame, command: Command): void {
    const { nowMs, endMs, pauseReason } = frame.clock;
    const isQuiet = frame.messages.length === 0 && frame.latest.every(({ status }) => status !== "waiting");
    if (!isQuiet || nowMs < endMs) this.#busyAtMs = nowMs;
    const isWalking = frame.mission?.nextAction !== undefined && frame.mission.steps < this.#wantedSteps;
    const isIdle = this.isPlaying && nowMs - this.#busyAtMs > IDLE_MS;
    const reason = pauseReason && !isWalking ? pauseReason : isIdle ? "nothing more happens until you act." : undefined;
    if (reason) [this.isPlaying, this.pauseReason] = [false, reason];
    if (!this.isPlaying || (command.name !== "advance" && command.name !== "act")) this.timeMs = nowMs;
    this.frame = frame;
    this.listener.frame(frame, command);
  }

  #continue(): void {
    if (this.#pending > 0) return;
    const { mission } = this.frame;
    if (this.#seekMs !== undefined) {
      void this.#send({ name: "seek", argument: this.#seekMs });
      this.#seekMs = undefined;
    } else if (mission?.nextAction && mission.steps < this.#wantedSteps) {
      void this.act(mission.nextAction);
    }
  }
}
