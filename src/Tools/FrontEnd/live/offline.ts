// The page's side of the service worker. The root element has data-offline="ready" once this edition is fully cached.
import { CONTRACT_VERSION, type OfflineRequest, type OfflineStatus, type PageData, scriptEdition } from "../contract";
import { element } from "../dom";
import { showEditionNotice } from "./edition-notice";
import type { Notebook } from "./notebook";

// The query tells this worker apart from release 4e19bcd's, which would serve its old engine.
const WORKER_URL = new URL("../offline.js?v=2", import.meta.url).href;
const WORKER_TIMEOUT_MS = 20_000;

export class Offline {
  readonly #data: PageData;
  readonly #note = element("p", { className: "offline-note" });
  #isDraft = window.bookBuild !== undefined;

  constructor(data: PageData) {
    this.#data = data;
  }

  /** Whether the page is waiting for `serve` to finish the book, and so has no edition and no engine yet. */
  get isDraft(): boolean {
    return this.#isDraft;
  }

  /** Ties this tab to its edition, and watches for newer ones. Throws if the page has another edition's scripts. */
  start(): void {
    if (!window.bookBuild) return this.#follow();
    // This page and its scripts are the finished edition's, apart from the stamp.
    window.bookBuild.then((edition) => {
      this.#data.edition = edition;
      Object.assign(globalThis, { bookEdition: edition });
      this.#isDraft = false;
      this.#follow();
    }, () => {});
  }

  #follow(): void {
    navigator.serviceWorker?.addEventListener("message", ({ data, source }) => {
      // On a first visit, the worker of a book in a parent folder may still control this page.
      if ((source as ServiceWorker | null)?.scriptURL === WORKER_URL) this.#show(data as OfflineStatus);
    });
    void this.pin();
    if (this.#data.version !== CONTRACT_VERSION || this.#data.edition !== scriptEdition()) {
      delete document.documentElement.dataset.live;
      showEditionNotice("The book was updated while this page was loading. Reload it to run cells.");
      throw new Error("This page and its scripts come from different editions of the book.");
    }
    // A page that comes back from the back/forward cache may have lost its pin.
    const refresh = (): void => {
      if (!document.hidden) void this.pin().then(() => this.isOutdated());
    };
    document.addEventListener("visibilitychange", refresh);
    window.addEventListener("online", refresh);
  }

  /** Resolves once downloads go through the service worker, so that it caches the engine as it loads. */
  async pin(): Promise<void> {
    await window.bookBuild;
    await this.#ask({ type: "pin", edition: this.#data.edition });
  }

  async isOutdated(): Promise<boolean> {
    const latest = (await this.#ask({ type: "check" }))?.latest;
    return latest !== undefined && latest !== this.#data.edition;
  }

  /** Caches the rest of the book after the first result that the reader asked for, so that it doesn't delay that. */
  saveAfterFirstResult(notebook: Notebook): void {
    let isRequested = false;
    const save = (): void => {
      if (isRequested) return;
      isRequested = true;
      void this.#ask({ type: "save" });
    };
    document.addEventListener("controlresult", () => {
      // A reader whose moves were all recorded has never needed the engine's download.
      if (notebook.engine.isStarted) save();
    });
    notebook.on("result", (cell) => {
      if (cell.isQueued) save();
    });
  }

  async #ask(request: OfflineRequest): Promise<OfflineStatus | null> {
    const timeout = new Promise<null>((resolve) => setTimeout(resolve, WORKER_TIMEOUT_MS, null));
    // Private windows and plain HTTP may not allow a service worker. The book still works online.
    const status = await Promise.race([askServiceWorker(request).catch(() => null), timeout]);
    if (status) this.#show(status);
    return status;
  }

  #showSaving(isSaved: boolean): void {
    this.#note.textContent = isSaved ? "The book is saved for offline use." : "The book isn't saved for offline use yet.";
    document.querySelector("#work")?.append(this.#note);
  }

  #show({ latest, saved, savesEditions }: OfflineStatus): void {
    const { edition } = this.#data;
    if (saved === edition) document.documentElement.dataset.offline = "ready";
    else delete document.documentElement.dataset.offline;
    this.#showSaving(saved === edition);
    if (latest !== undefined && latest !== edition && (latest === saved || !savesEditions)) {
      showEditionNotice("A newer edition of this book is ready.");
    }
  }
}

export async function askServiceWorker(request: OfflineRequest): Promise<OfflineStatus | null> {
  // An unfinished book has nothing to cache.
  await window.bookBuild;
  const worker = await activeWorker();
  const { port1, port2 } = new MessageChannel();
  worker.postMessage(request, [port2]);
  return new Promise((resolve) => { port1.onmessage = ({ data }) => resolve(data as OfflineStatus | null); });
}

async function activeWorker(): Promise<ServiceWorker> {
  const { controller } = navigator.serviceWorker;
  const worker = controller?.scriptURL === WORKER_URL ? controller : await register();
  while (worker.state !== "activated") {
    if (worker.state === "redundant") throw new Error("The service worker was not installed.");
    await new Promise((resolve) => worker.addEventListener("statechange", resolve, { once: true }));
  }
  return worker;
}

async function register(): Promise<ServiceWorker> {
  const { installing, waiting, active } = await navigator.serviceWorker.register(WORKER_URL);
  return installing ?? waiting ?? active!;
}
