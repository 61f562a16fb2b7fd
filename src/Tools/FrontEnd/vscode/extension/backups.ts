// The versions of a chapter that Start Over has replaced, in the order in which Undo brings them back.
import { existsSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { Memento } from "vscode";

export class Backups {
  readonly #key: string;

  /** @param uri The notebook's URI, as text. */
  constructor(private readonly state: Memento, private readonly workspace: string, uri: string) {
    this.#key = `backup ${uri}`;
  }

  /** The full path of the last one that still exists. */
  get newest(): string | undefined {
    const path = this.#paths.at(-1);
    return path && resolve(this.workspace, path);
  }

  /** Reserves a place for another one, and returns its full path. */
  async add(notebook: string): Promise<string> {
    const path = replacedPathOf(notebook);
    await this.state.update(this.#key, [...this.#paths, path]);
    return join(this.workspace, path);
  }

  async removeNewest(): Promise<void> {
    await this.state.update(this.#key, this.#paths.slice(0, -1));
  }

  /** Releases up to 94960a2d stored a single, full path. */
  get #paths(): string[] {
    const stored = [this.state.get<string | string[]>(this.#key, [])].flat();
    return stored.filter((path) => existsSync(resolve(this.workspace, path)));
  }
}

/** Chooses a path within the workspace for a notebook's contents before they are replaced. */
export const replacedPathOf = (notebook: string): string =>
  `.fundamentals/replaced/${basename(notebook, ".ipynb")}.${Date.now()}.ipynb`;
