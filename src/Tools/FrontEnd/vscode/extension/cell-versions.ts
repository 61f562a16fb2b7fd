// The reader's versions of a notebook's cells that a restore or a deletion has replaced. They outlast the window.
import type { Memento } from "vscode";

const MAX_VERSIONS = 20;

export class CellVersions {
  readonly #key: string;

  /** @param uri The notebook's URI, as text. */
  constructor(private readonly state: Memento, uri: string) {
    this.#key = `restored ${uri}`;
  }

  /** Newest first. */
  of(cell: string): string[] {
    return this.#all[cell] ?? [];
  }

  async keep(cell: string, text: string): Promise<void> {
    const versions = [text, ...this.of(cell).filter((other) => other !== text)];
    await this.state.update(this.#key, { ...this.#all, [cell]: versions.slice(0, MAX_VERSIONS) });
  }

  get #all(): Record<string, string[] | undefined> {
    return this.state.get(this.#key, {});
  }
}
