// Tells a link that the reader has just made from one that someone sent. A link can't write to this browser's storage,
// so only a page of this book can vouch for it.
const VERSION = 1;
const LIFETIME_MS = 5 * 60_000;

type OpenStorage = () => Pick<Storage, "getItem" | "setItem" | "removeItem">;

/** Without storage nothing is vouched for, and the link opens like anyone else's. */
export class Handoff {
  readonly #key: string;

  /** @param root The URL path of the book's folder. */
  constructor(root: string, private readonly storage: OpenStorage = () => localStorage) {
    this.#key = `handoff ${root}`;
  }

  offer(link: string, nowMs = Date.now()): void {
    try {
      this.storage().setItem(this.#key, JSON.stringify({ version: VERSION, link, atMs: nowMs }));
    } catch {
      // The storage is full or blocked.
    }
  }

  /** True only once, and only for the very link that was offered in the last few minutes. */
  claim(link: string, nowMs = Date.now()): boolean {
    try {
      const offer = JSON.parse(this.storage().getItem(this.#key) ?? "{}") as Record<string, unknown>;
      if (offer.version !== VERSION || offer.link !== link) return false;
      this.storage().removeItem(this.#key);
      return Math.abs(nowMs - Number(offer.atMs)) <= LIFETIME_MS;
    } catch {
      return false;
    }
  }
}
