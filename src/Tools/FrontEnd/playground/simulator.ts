// The page's side of the worker that runs the simulator.
import { type Command, PLAYGROUND_VERSION, type Reply, type WorkerMessage } from "./contract";

const WORKER_PATH = "live/playground/worker.js";

export interface CommandTarget {
  send(command: Command): Promise<Reply>;
}

export class Simulator implements CommandTarget {
  readonly #waiting: { resolve(reply: Reply): void; reject(error: Error): void }[] = [];
  #worker: Worker | undefined;
  #failure: Error | undefined;

  /** Starts the download, unless it has started already. */
  load(): Worker {
    if (this.#worker) return this.#worker;
    this.#worker = new Worker(WORKER_PATH, { type: "module" });
    this.#worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => this.#receive(data);
    this.#worker.onerror = (event) => {
      event.preventDefault();
      this.#fail("Its files couldn't be loaded.");
    };
    return this.#worker;
  }

  /** Replies arrive in the order of their commands. */
  send(command: Command): Promise<Reply> {
    if (this.#failure) return Promise.reject(this.#failure);
    this.load().postMessage(command);
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }));
  }

  #receive(message: WorkerMessage): void {
    if ("failure" in message) return this.#fail(message.failure);
    const reply = JSON.parse(message.json) as Reply;
    if (reply.version === PLAYGROUND_VERSION) this.#waiting.shift()?.resolve(reply);
    else this.#fail("The book has been updated since this page was opened.");
  }

  #fail(reason: string): void {
    this.#failure ??= new Error(reason);
    this.#worker?.terminate();
    for (const waiting of this.#waiting.splice(0)) waiting.reject(this.#failure);
  }
}
