import { readdirSync, readFileSync } from "node:fs";
import type { Memento } from "vscode";
import type { Backend } from "../saved-work/data/records";

export const SAMPLES = new URL("../../../../tests/Chapters.Tests/SavedWork/", import.meta.url);

/** The commits of the releases that have one kind of sample, such as "export". */
export function releasesWith(kind: string): string[] {
  const commits = readdirSync(SAMPLES).filter((name) => name.endsWith(`.${kind}.json`)).map((name) => name.split(".")[0]!);
  if (commits.length === 0) throw new Error(`No release has a file COMMIT.${kind}.json in ${SAMPLES.pathname}.`);
  return commits;
}

/** The text of a sample that was captured from a release in Chromium, such as "a566b0b.storage". */
export function readSample(name: string): string {
  return readFileSync(new URL(`${name}.json`, SAMPLES), "utf8");
}

export function storageOf(commit: string): Record<string, string> {
  return JSON.parse(readSample(`${commit}.storage`)) as Record<string, string>;
}

/** Stands in for the state that VS Code keeps for a workspace. */
export function mementoOf(saved = new Map<string, unknown>()): Memento {
  return {
    keys: () => [...saved.keys()],
    get: (key: string, fallback?: unknown) => saved.get(key) ?? fallback,
    update: (key: string, value: unknown) => Promise.resolve(void saved.set(key, value)),
  };
}

/** Local storage with a quota, in characters. Two stores on one instance behave like two tabs. */
export class FakeStorage implements Backend {
  quota = Infinity;
  #items: Map<string, string>;

  constructor(items: Record<string, string> = {}) {
    this.#items = new Map(Object.entries(items));
  }

  get items(): Record<string, string> {
    return Object.fromEntries(this.#items);
  }

  get length(): number {
    return this.#items.size;
  }

  get size(): number {
    return sizeOf(this.#items);
  }

  key(index: number): string | null {
    return [...this.#items.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.#items.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    const items = new Map(this.#items).set(key, value);
    if (sizeOf(items) > this.quota) throw new DOMException("Full", "QuotaExceededError");
    this.#items = items;
  }

  removeItem(key: string): void {
    this.#items.delete(key);
  }
}

function sizeOf(items: Map<string, string>): number {
  return [...items].flat().join("").length;
}
