// The engine that runs the cells of a page: a worker, which is started when it is first needed, and which stop ends
// whatever it is doing. One cell at a time.
const address = new URL("../live/worker.js", import.meta.url);

export class Stopped extends Error {}

export class Engine {
  #worker = null;
  #start = null;
  #runs = 0;
  #outputs = null;
  #end = null;
  #giveUp = null;

  /**
   * @param {(loaded: number, total: number) => void} loading Is told how many bytes have come.
   * @param {string | null} progress Which exercises are solved, as text of the engine's own.
   * @param {(now: string, before: string | null) => void} solved Is told when that changes.
   */
  constructor(loading, progress, solved) {
    Object.assign(this, { loading, progress, solved });
  }

  /** Starts it, unless it has started. */
  start() {
    return this.#start ??= new Promise((resolve, reject) => {
      const worker = new Worker(address, { type: "module" });
      const fail = (message) => { if (worker === this.#worker) this.stop(new Error(message)); };
      this.#worker = worker;
      this.#giveUp = reject;
      worker.addEventListener("error", (event) => fail(event.message || "The engine could not be loaded."));
      worker.addEventListener("message", ({ data }) => {
        if (worker !== this.#worker) return;
        if (data.type === "ready") resolve();
        else if (data.type === "failed") fail(data.message);
        else this.#hear(data);
      });
      worker.postMessage({ type: "start", progress: this.progress });
    });
  }

  /**
   * Runs a cell.
   * @param {string} name What errors call it.
   * @param {string} code
   * @param {import("./outputs.js").Outputs} outputs Get what it puts out.
   * @returns {Promise<{ ok: boolean, milliseconds: number }>}
   * @throws {Stopped} Somebody stopped it.
   */
  async run(name, code, outputs) {
    await this.start();
    return new Promise((resolve, reject) => {
      this.#outputs = outputs;
      this.#end = { resolve, reject };
      this.#worker.postMessage({ type: "run", run: ++this.#runs, name, code });
    });
  }

  /** Ends it. What it knew is gone. */
  stop(reason = new Stopped("Stopped.")) {
    this.#worker?.terminate();
    this.#giveUp?.(reason);
    this.#end?.reject(reason);
    this.#worker = this.#start = this.#end = null;
  }

  #hear({ type, ...data }) {
    switch (type) {
      case "loading": return this.loading(data.loaded, data.total);
      case "output": return this.#outputs.add(data.html, data.id);
      case "update": return this.#outputs.update(data.id, data.html);
      case "clear": return this.#outputs.clear();
      case "done": return this.#end.resolve(data);
      case "progress":
        this.solved(data.text, this.progress);
        this.progress = data.text;
    }
  }
}
