// JSON records in local storage. Whatever can't be written there is kept in memory, and unreadable data is left alone.
import { NewerVersionError, parseJson, type Parser } from "./shape";

export type Backend = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

export interface RecordType<Value> {
  parse: Parser<Value>;
  /** The JSON value to store, or undefined to remove the record. */
  serialize(value: Value): unknown;
  /** Combines a value that had to wait in memory with one that another tab has stored since. */
  merge?(waiting: Value, stored: Value): Value;
  /** It isn't the reader's own work, so it may be overwritten or dropped without a warning. */
  isDisposable?: boolean;
}

interface Waiting {
  json: string;
  /** What the backend held when the value was last combined with it. */
  over: string | null;
  type: RecordType<unknown>;
}

/** What a part of the saved work, such as the missions, needs from the store that holds it. */
export interface RecordStore {
  readonly records: Records;
  /** The URL path of the book's folder. */
  readonly root: string;
  /** Tells the store's listeners that a record has changed. */
  notify(): void;
}

export class Records {
  readonly #backend: Backend | undefined;
  readonly #evictable: string;
  readonly #waiting = new Map<string, Waiting>();
  readonly #unreadable = new Map<string, "damaged" | "newer">();

  /**
   * @param backend Undefined if the browser doesn't allow storage.
   * @param evictable The prefix of the keys that may be removed to make room for the reader's work.
   */
  constructor(backend: Backend | undefined, evictable: string) {
    this.#backend = backend;
    this.#evictable = evictable;
  }

  get isAvailable(): boolean {
    return this.#backend !== undefined;
  }

  /** The keys of work that exists only in memory. */
  get unsaved(): string[] {
    return [...this.#waiting].filter(([, { type }]) => !type.isDisposable).map(([key]) => key);
  }

  /** The keys read so far that couldn't be understood. */
  get unreadable(): ReadonlyMap<string, "damaged" | "newer"> {
    return this.#unreadable;
  }

  keys(prefix: string): string[] {
    const stored = Array.from({ length: this.#backend?.length ?? 0 }, (_, index) => this.#backend?.key(index) ?? "");
    return [...new Set([...stored, ...this.#waiting.keys()])].filter((key) => key.startsWith(prefix)).sort();
  }

  raw(key: string): string | null {
    return this.#backend?.getItem(key) ?? null;
  }

  get<Value>(key: string, type: RecordType<Value>): Value | undefined {
    const stored = this.#readStored(key, type);
    const waiting = this.#waiting.get(key);
    if (!waiting) return stored;
    const value = parseJson(waiting.json, type.parse);
    if (stored === undefined || this.raw(key) === waiting.over || !type.merge) return value;
    return type.merge(value, stored);
  }

  /** Stores a value that was derived from `get`, and retries earlier writes if that worked. */
  set<Value>(key: string, type: RecordType<Value>, value: Value | undefined): void {
    if (!this.#write(key, type, value)) return;
    for (const [other, waiting] of [...this.#waiting]) this.#write(other, waiting.type, this.get(other, waiting.type));
  }

  /** Stores a record if its key is free and it fits. Nothing is evicted for it, and it doesn't wait in memory. */
  addIfRoom<Value>(key: string, type: RecordType<Value>, value: Value): void {
    if (this.raw(key) === null) this.#tryWrite(key, JSON.stringify(type.serialize(value)));
  }

  /** Removes a record, even an unreadable one. */
  remove(key: string): void {
    this.#backend?.removeItem(key);
    this.#waiting.delete(key);
    this.#unreadable.delete(key);
  }

  /** Removes the unreadable records, and saves the work that was waiting for their keys. */
  removeUnreadable(): void {
    for (const key of [...this.#unreadable.keys()]) {
      const waiting = this.#waiting.get(key);
      const value = waiting && this.get(key, waiting.type);
      this.remove(key);
      if (waiting) this.set(key, waiting.type, value);
    }
  }

  #readStored<Value>(key: string, type: RecordType<Value>): Value | undefined {
    const json = this.raw(key);
    this.#unreadable.delete(key);
    try {
      return json === null ? undefined : parseJson(json, type.parse);
    } catch (error) {
      if (!type.isDisposable) this.#unreadable.set(key, error instanceof NewerVersionError ? "newer" : "damaged");
      return undefined;
    }
  }

  #write<Value>(key: string, type: RecordType<Value>, value: Value | undefined): boolean {
    const serialized = value === undefined ? undefined : type.serialize(value);
    const json = serialized === undefined ? null : JSON.stringify(serialized);
    this.#readStored(key, type);
    const isWritten = !this.#unreadable.has(key)
      && (this.#tryWrite(key, json) || (!type.isDisposable && this.#evict() && this.#tryWrite(key, json)));
    if (isWritten || json === null) this.#waiting.delete(key);
    else this.#waiting.set(key, { json, over: this.raw(key), type });
    return isWritten;
  }

  #tryWrite(key: string, json: string | null): boolean {
    try {
      if (json === null) this.#backend?.removeItem(key);
      else this.#backend?.setItem(key, json);
      return this.isAvailable;
    } catch {
      return false;
    }
  }

  #evict(): boolean {
    const keys = this.keys(this.#evictable);
    for (const key of keys) this.#backend?.removeItem(key);
    return keys.length > 0;
  }
}
