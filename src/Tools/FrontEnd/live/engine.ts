// The page's side of the worker that compiles and runs C#.
import {
  CONTRACT_VERSION, EDITION_MISMATCH, scriptEdition,
  type EngineMessage, type PageMessage, type Queries, type RunMessage, type RunResult,
} from "../contract";
import type { Positions } from "../shared/controls/state";
import type { Outputs } from "./outputs";

/** The engine was stopped on purpose. */
export class Stopped extends Error {}

export interface EngineHost {
  /** The saved progress file, for a new engine to start from. */
  loadProgress(): string | null;
  /** An exercise was solved. `before` is what this engine knew until now. */
  saveProgress(text: string, before: string | null): void;
  /** Called before each start. */
  prepare(): Promise<void>;
  /** Whether the server has moved on to another edition, which would explain a failed download. */
  isOutdated(): Promise<boolean>;
}

interface Pending {
  resolve(response: unknown): void;
  reject(reason: Error): void;
}

const STARTUP = 0;
const LOAD_FAILED = "It could not be loaded. Check your connection and reload the page.";

export class Engine {
  /** Receives the download's progress, in bytes. */
  onLoading: (loaded: number, total: number) => void = () => {};
  /** Receives how far the running cell has got, or null when that no longer holds. */
  onStatus: (text: string | null) => void = () => {};
  /** Called when the engine ends for any reason, since everything it has run is gone. */
  onStop: () => void = () => {};

  readonly #host: EngineHost;
  readonly #pending = new Map<number, Pending>();
  #worker: Worker | undefined;
  #started: Promise<void> | undefined;
  #outputs: Outputs | undefined;
  #progress: string | null = null;
  #lastId = STARTUP;

  constructor(host: EngineHost) {
    this.#host = host;
  }

  get isStarted(): boolean {
    return this.#started !== undefined;
  }

  /** Starts the engine unless it is already running. */
  start(): Promise<void> {
    if (this.#started) return this.#started;
    const started = this.#started = this.#response<void>(STARTUP);
    this.#host.prepare()
      .then(() => { if (this.#started === started) this.#spawn(); })
      .catch((error: Error) => this.stop(error));
    return started;
  }

  /** Runs one cell, and drops its outputs if there is nowhere to show them. Wait for it before running another. */
  async run(cell: Omit<RunMessage, "type" | "run">, outputs: Outputs | undefined): Promise<RunResult> {
    await this.start();
    this.#outputs = outputs;
    const run = ++this.#lastId;
    this.#post({ type: "run", run, ...cell });
    return this.#response(run);
  }

  /** Calls the function behind a cell's controls, and resolves to a new panel as HTML. */
  move(control: string, positions: Positions): Promise<string> {
    const id = ++this.#lastId;
    this.#post({ type: "move", id, control, positions });
    return this.#response(id);
  }

  /** Asks a question. The engine has one thread, so the answer waits for a running cell. */
  async query<Name extends keyof Queries>(name: Name, input: Queries[Name]["input"]): Promise<Queries[Name]["output"]> {
    await this.start();
    const id = ++this.#lastId;
    this.#post({ type: "query", id, name, input });
    return this.#response(id);
  }

  stop(reason: Error = new Stopped("Stopped.")): void {
    this.#worker?.terminate();
    this.#worker = this.#started = undefined;
    for (const pending of this.#pending.values()) pending.reject(reason);
    this.#pending.clear();
    this.onStop();
  }

  #spawn(): void {
    const worker = this.#worker = new Worker(new URL("../live/worker.js", import.meta.url), { type: "module" });
    worker.addEventListener("error", (event) => {
      if (worker === this.#worker) void this.#fail(event.message || LOAD_FAILED);
    });
    worker.addEventListener("message", ({ data }: MessageEvent<EngineMessage>) => {
      if (worker === this.#worker) this.#receive(data);
    });
    this.#progress = this.#host.loadProgress();
    this.#post({ type: "start", version: CONTRACT_VERSION, edition: scriptEdition(), progress: this.#progress });
  }

  #post(message: PageMessage): void {
    if (!this.#worker) throw new Stopped("Stopped.");
    this.#worker.postMessage(message);
  }

  #response<Response>(id: number): Promise<Response> {
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  #take(id: number): Pending | undefined {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    return pending;
  }

  #receive(message: EngineMessage): void {
    switch (message.type) {
      case "loading": return this.onLoading(message.loaded, message.total);
      case "ready": return this.#ready(message.version, message.edition);
      case "output": return this.#outputs?.add(message.html, message.id);
      case "update": return this.#outputs?.update(message.id, message.html);
      case "clear": return this.#outputs?.clear();
      case "status": return this.onStatus(message.text);
      case "done": return this.#take(message.run)?.resolve(message);
      case "answer": return this.#take(message.id)?.resolve(message.output);
      case "refused": return this.#take(message.id)?.reject(new Error(message.message));
      case "failed": return void this.#fail(message.message);
      case "progress":
        this.#host.saveProgress(message.text, this.#progress);
        this.#progress = message.text;
    }
  }

  async #fail(message: string): Promise<void> {
    const worker = this.#worker;
    const isOutdated = this.#pending.has(STARTUP) && await this.#host.isOutdated();
    if (worker === this.#worker) this.stop(new Error(isOutdated ? EDITION_MISMATCH : message));
  }

  #ready(version: number, edition: string | undefined): void {
    if (version !== CONTRACT_VERSION || edition !== scriptEdition()) {
      this.stop(new Error(EDITION_MISMATCH));
      return;
    }
    this.#take(STARTUP)?.resolve(undefined);
  }
}
