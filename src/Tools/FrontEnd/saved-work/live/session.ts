// The store that the live cells show and save to. It is a temporary one while the reader tries shared code.
import type { CellWork } from "../data/model";
import type { Store } from "../data/store";

export class Session {
  readonly #listeners: (() => void)[] = [];
  #trial: Store | undefined;

  constructor(readonly saved: Store, readonly page: string) {
    saved.onChange(() => this.refresh());
  }

  get store(): Store {
    return this.#trial ?? this.saved;
  }

  get cells(): Map<string, CellWork> {
    return this.store.cells(this.page);
  }

  update(key: string, change: (work: CellWork) => CellWork): void {
    this.store.update(this.page, key, change);
  }

  /** Switches to a temporary store, or back to the saved work. */
  useTrial(trial: Store | undefined): void {
    this.#trial = trial;
    trial?.onChange(() => this.refresh());
    this.refresh();
  }

  /** Listeners bring the page in line with the store, in the order in which they were added. */
  onRefresh(listener: () => void): void {
    this.#listeners.push(listener);
  }

  refresh(): void {
    for (const listener of this.#listeners) listener();
  }
}
