// What the service worker remembers. Browsers stop an idle worker, so none of this can stay in memory.
import type { Manifest } from "../../contract";
import { scope, STATE_CACHE } from "./scope";

class Table<Value> {
  readonly #prefix: string;

  constructor(name: string) {
    this.#prefix = `${scope}${name}/`;
  }

  async get(key: string | undefined): Promise<Value | undefined> {
    if (!key) return undefined;
    const response = await caches.match(this.#prefix + key, { cacheName: STATE_CACHE });
    return await response?.json() as Value | undefined;
  }

  async set(key: string, value: Value): Promise<void> {
    await (await caches.open(STATE_CACHE)).put(this.#prefix + key, new Response(JSON.stringify(value)));
  }

  async delete(key: string): Promise<void> {
    await (await caches.open(STATE_CACHE)).delete(this.#prefix + key);
  }

  async keys(): Promise<string[]> {
    const requests = await (await caches.open(STATE_CACHE)).keys();
    return requests.filter(({ url }) => url.startsWith(this.#prefix)).map(({ url }) => url.slice(this.#prefix.length));
  }
}

/** By edition ID. */
export const manifests = new Table<Manifest>("manifests");

/** The edition ID of each tab and worker, by client ID. */
export const pins = new Table<string>("pins");

/** The edition IDs under "latest" and "saved". See OfflineStatus. */
export const editions = new Table<string>("editions");

/** Has the key "savesEditions". See OfflineStatus. */
export const settings = new Table<boolean>("settings");
