/** What the plain scripts in Assets share with the bundles. */
interface Book {
  /** Draws the charts in new content, and makes what scrolls reachable by keyboard. */
  adopt(content: Element): Promise<void>;
  /** Moves the focus to a cell's open prediction, if it has one. */
  askGuess(cell: Element): boolean;
  /** Whether the page is dark now. The window gets a "themechange" event when that changes. */
  isDark(): boolean;
  /** Turns predictions on or off for the whole book. */
  setAsking(isOn: boolean): void;
  // eslint-disable-next-line no-restricted-syntax -- An import statement would stop these types from being global.
  work: import("./saved-work/page/main").PageWork;
}

interface HTMLElementEventMap {
  /** A live cell has run, because the reader asked or because another cell depends on it. */
  cellresult: CustomEvent<{ isRequested: boolean }>;
}

interface Window {
  book: Book;
  /** Resolves to the edition's ID when `serve` has finished the book. Only pages sent before that have it. */
  bookBuild?: Promise<string>;
  /** Applies a setting to the page, and saves it for this copy of the book. See Assets/settings.js. */
  changeSetting(name: "theme" | "predict" | "eviction", value: string): void;
  /** Draws the charts in an element that aren't folded or drawn yet. Only pages with charts have it. */
  drawCharts?(place: Element): Promise<void>;
}
