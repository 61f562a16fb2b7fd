// Decides when the editor's queries go to the engine. It has one thread, so any query delays a run behind it.
import type { Queries } from "../contract";
import type { Engine } from "./engine";

/** Most urgent first. A new request replaces the waiting one of the same name. */
const PRIORITY = ["complete", "signatures", "hover", "diagnose", "prepare"] as const;
const BUSY_POLL_MS = 200;

export type EditorQuery = (typeof PRIORITY)[number];
type Output<Name extends EditorQuery> = Queries[Name]["output"];

interface Request {
  name: EditorQuery;
  input: Queries[EditorQuery]["input"];
  /** The engine has compiled the cells above. */
  isPrepared: boolean;
  resolve(output: Output<EditorQuery> | null): void;
}

type QueryEngine = Pick<Engine, "isStarted" | "start" | "query">;

export class QueryScheduler {
  readonly #engine: QueryEngine;
  readonly #isBusy: () => boolean;
  readonly #waiting = new Map<EditorQuery, Request>();
  #isWorking = false;

  /** @param isBusy Whether a cell is queued or running. */
  constructor(engine: QueryEngine, isBusy: () => boolean) {
    this.#engine = engine;
    this.#isBusy = isBusy;
  }

  /** Never starts the engine and never rejects. The result is null if the query was dropped or failed. */
  ask<Name extends EditorQuery>(name: Name, input: Queries[Name]["input"]): Promise<Output<Name> | null> {
    return new Promise((resolve) => {
      this.#waiting.get(name)?.resolve(null);
      this.#waiting.set(name, { name, input, isPrepared: false, resolve });
      if (!this.#isWorking) void this.#work();
    });
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    while (this.#waiting.size > 0) {
      // Wait here, not in query(), which would still send the query if the reader pressed Run in the meantime.
      if (this.#engine.isStarted) await this.#engine.start().catch(() => {});
      if (!this.#engine.isStarted) this.#drop(PRIORITY);
      else if (this.#isBusy()) await this.#waitForRun();
      else await this.#step(PRIORITY.map((name) => this.#waiting.get(name)).find(Boolean)!);
    }
    this.#isWorking = false;
  }

  async #waitForRun(): Promise<void> {
    // Underlines are still useful after the run, but a popup that opens by itself isn't.
    this.#drop(["complete", "signatures", "hover"]);
    await new Promise((resolve) => setTimeout(resolve, BUSY_POLL_MS));
  }

  // The cells above are compiled one per step, so that Run never waits for a whole chapter.
  async #step(request: Request): Promise<void> {
    const preparation = { above: request.input.above, forDiagnostics: request.name === "diagnose" };
    try {
      if (request.isPrepared) this.#finish(request, await this.#engine.query(request.name, request.input));
      else request.isPrepared = await this.#engine.query("prepare", preparation);
    } catch {
      // The engine was stopped or refused the query. The editor works without the answer.
      this.#finish(request, null);
    }
  }

  #drop(names: readonly EditorQuery[]): void {
    for (const request of this.#waiting.values()) {
      if (names.includes(request.name)) this.#finish(request, null);
    }
  }

  #finish(request: Request, output: Output<EditorQuery> | null): void {
    if (this.#waiting.get(request.name) === request) this.#waiting.delete(request.name);
    request.resolve(output);
  }
}
