// Shows some blocks by hiding the rest of the page, and sizes them for a 1280 x 720 screen that is scaled to the window.
import { required } from "../dom";
import { isControl, isFigure, resetFigure, sizeFigure } from "./figures";
import type { Block } from "./model";

/** The height that a step may take below the section's title, and without it. See present.css. */
const ROOM = 584;
const FULL_ROOM = 668;

/** A picture reaches into the side margins, and a live one also into those above and below. */
const WIDTH = 1264;
const LIVE_ROOM = 682;

/** The width of a figure that has text beside it, and the height that text may take under one. */
const BESIDE_WIDTH = 780;
const TEXT_ROOM = 300;

/** How many characters fit in a line of the code beside a vote. See present.css. */
const ASIDE_COLUMNS = 78;

/** How far text and code may shrink to avoid scrolling. The smallest code is 17 px. */
const FITS = [1, 0.94, 0.88, 0.82, 0.76, 0.71];

/** Blocks share a step only if they fit at this size. A vote or a timer may use the smallest. */
const SHARED_FIT = 0.82;

/** At this scale, a picture's smallest labels are 18 px, which a back row can read. */
const LEGIBLE_SCALE = 1.5;

/** How a live picture gains height: it gives up its header, and then an attack's title and the room for its lesson. */
const SAVINGS = ["cropped", "crowded"];

const WIDE_BOXES = ".out-html, .prose .scroll, .prose > pre";

export class Stage {
  readonly article = required(document, "article");
  readonly #main = required(document, "main");
  /** The controls whose inputs have their place, which they keep so that a slider doesn't move during a drag. */
  readonly #arranged = new WeakSet<Element>();
  /** A verdict or a fault's name arrives after its picture, and may take another row. */
  readonly #inputsObserver = new ResizeObserver((entries) => {
    if (entries.some(({ target }) => target.checkVisibility())) this.fit();
  });
  #blocks: Block[] = [];

  constructor() {
    this.article.classList.remove("offstage");
    Object.assign(this.article, { tabIndex: 0, ariaLabel: "Current step" });
    const scale = (): void => this.#main.style.setProperty("--zoom", `${Math.min(innerWidth / 1280, innerHeight / 720)}`);
    addEventListener("resize", scale);
    scale();
    for (const pre of this.article.querySelectorAll<HTMLElement>(".code > pre")) {
      const columns = Math.max(...pre.textContent.split("\n").map((line) => line.length));
      pre.parentElement!.style.setProperty("--columns", `${columns}`);
    }
  }

  fits(blocks: Block[]): boolean {
    this.reveal(blocks);
    const figure = this.#figure;
    this.#shrink(this.#has("poll") || this.#has("timer") ? FITS.at(-1)! : SHARED_FIT);
    if (!figure) return this.#height() <= FULL_ROOM || (this.#putSetupAside() && this.#height() <= FULL_ROOM);
    figure.classList.add("offstage");
    return this.#height() <= TEXT_ROOM;
  }

  /** Whether a vote's code has to go beside it, and has lines that are too long for that column. */
  wraps(blocks: Block[]): boolean {
    this.fits(blocks);
    return [...this.article.querySelectorAll<HTMLElement>(".code.aside")]
      .some(({ style }) => Number(style.getPropertyValue("--columns")) > ASIDE_COLUMNS);
  }

  /** Resolves when the charts on the screen are drawn. */
  async draw(): Promise<void> {
    await window.drawCharts?.(this.article);
  }

  reveal(blocks: Block[]): void {
    this.#blocks = blocks;
    const shown = new Set(blocks.flatMap((block) => block.elements()));
    const around = new Set<Element>([this.article]);
    for (const each of shown) {
      for (let parent = each.parentElement; parent && !around.has(parent); parent = parent.parentElement) {
        around.add(parent);
      }
    }
    const hidden = new Set([...around].flatMap((parent) => [...parent.children])
      .filter((child) => !shown.has(child) && !around.has(child) && !child.matches("thead")));
    this.#mark("offstage", hidden);
    const figure = this.#figure;
    const isExplained = figure !== undefined && blocks.at(-1)!.kind !== "figure" && !this.#has("exercise");
    if (figure) resetFigure(figure, isExplained);
    this.#mark("explained", new Set(isExplained ? [figure] : []));
    this.#useOneColumn();
    this.article.classList.toggle("with-control", figure !== undefined && isControl(figure));
    this.article.classList.toggle("with-vote", this.#has("poll"));
    this.article.classList.toggle("with-question", this.#has("question"));
    this.#main.classList.toggle("cover", [...shown].some((each) => each.matches("h1, .closing *")));
    this.#main.classList.toggle("headed", [...shown].some((each) => each.matches("h1, h2")));
  }

  /** Call it after each change of beat or output, which may change the height. */
  fit(): void {
    const figure = this.#figure;
    this.#useOneColumn();
    this.#shrink(SHARED_FIT);
    if (!figure) this.#fitText();
    else if (isControl(figure)) this.#fitControl(figure);
    else if (figure.matches(".explained")) this.#fitExplained(figure);
    else sizeFigure(figure, this.#roomFor(figure), { mayScroll: true });
    this.#main.classList.toggle("full", this.article.matches(".with-control, .beside") || this.#height() > ROOM);
  }

  /** Scrolls most of a screen, and says whether there was anything more to see. */
  scroll(direction: 1 | -1): boolean {
    const { scrollTop, scrollHeight, clientHeight } = this.article;
    if ((direction > 0 ? scrollHeight - clientHeight - scrollTop : scrollTop) < 4) return false;
    this.article.scrollBy(0, direction * 0.8 * clientHeight);
    return true;
  }

  get #figure(): HTMLElement | undefined {
    return this.#blocks.flatMap((block) => block.elements()).find(isFigure);
  }

  #has(kind: Block["kind"]): boolean {
    return this.#blocks.some((block) => block.kind === kind);
  }

  #fitText(): void {
    const shrinkToFit = (): boolean => FITS.filter((fit) => fit <= SHARED_FIT || !this.#has("poll")).some((fit) => {
      this.#shrink(fit);
      return this.#height() <= FULL_ROOM && !this.#isCramped();
    });
    const isFitted = shrinkToFit() || (this.#putSetupAside() && shrinkToFit());
    // A step that has to scroll anyway may as well be legible.
    if (!isFitted && this.#height() > FULL_ROOM) this.#shrink(1);
  }

  /** Uses as few of the savings as make the labels legible, or else as few as make them largest. */
  #fitControl(control: HTMLElement): void {
    const size = (savings: number): number => {
      SAVINGS.forEach((name, index) => control.classList.toggle(name, index < savings));
      return control.matches(".explained") ? this.#fitExplained(control) : this.#fitWithInputs(control);
    };
    const inputs = control.shadowRoot?.querySelector('[part="inputs"]');
    if (inputs) this.#inputsObserver.observe(inputs);
    if (inputs && control.childElementCount === 1 && !this.#arranged.has(control) && !control.matches(".explained")) {
      this.#arranged.add(control);
      const below = size(1);
      control.classList.add("two-columns");
      const beside = size(1);
      control.classList.toggle("two-columns", beside > below && this.#height() <= LIVE_ROOM);
    }
    const hasLesson = Boolean(control.shadowRoot?.querySelector(".lesson"));
    const scales = (hasLesson ? [0, 1, 2] : [0, 1]).map((savings) => Math.min(size(savings), LEGIBLE_SCALE));
    size(scales.indexOf(Math.max(...scales)));
  }

  #fitWithInputs(control: HTMLElement): number {
    const room = this.#roomFor(control);
    if (!control.matches(".two-columns")) return sizeFigure(control, room);
    const picture = required(control.shadowRoot!, '[part="picture"]');
    const around = this.#height() - control.offsetHeight + picture.offsetHeight;
    return sizeFigure(control, { width: BESIDE_WIDTH, height: LIVE_ROOM - around - 4 });
  }

  /** Moves a vote's code and facts into a column of their own, if they fit there, and says whether it did. */
  #putSetupAside(): boolean {
    if (!this.#has("poll")) return false;
    const setup = this.#blocks.filter(({ kind }) => kind !== "prompt" && kind !== "poll").flatMap((block) => block.elements());
    this.article.classList.add("beside");
    this.#mark("aside", new Set(setup));
    let height = 0;
    for (const each of setup as HTMLElement[]) {
      each.style.setProperty("--above", `${height}px`);
      height += each.offsetHeight + (each.offsetHeight > 0 ? 6 : 0);
    }
    this.article.style.setProperty("--aside-height", `${height}px`);
    if (height > FULL_ROOM) this.#useOneColumn();
    return height <= FULL_ROOM;
  }

  /** Puts the text under the figure or beside it, whichever leaves the figure larger. */
  #fitExplained(figure: HTMLElement): number {
    this.#useOneColumn();
    const above = this.#roomFor(figure);
    const aboveScale = sizeFigure(figure, above);
    this.article.classList.add("beside");
    sizeFigure(figure, { width: 0, height: 0 });
    const beside = { width: BESIDE_WIDTH, height: FULL_ROOM - figure.offsetHeight - 16 };
    const besideScale = this.#height() <= FULL_ROOM ? sizeFigure(figure, beside) : 0;
    if (besideScale > aboveScale) return besideScale;
    this.#useOneColumn();
    return sizeFigure(figure, above);
  }

  #useOneColumn(): void {
    this.#mark("aside", new Set());
    this.article.classList.remove("beside");
  }

  #roomFor(figure: HTMLElement): { width: number; height: number } {
    sizeFigure(figure, { width: 0, height: 0 });
    if (isControl(figure)) return { width: WIDTH, height: LIVE_ROOM - this.#height() - 1 };
    return { width: WIDTH, height: FULL_ROOM - this.#height() - 4 };
  }

  #shrink(fit: number): void {
    this.article.style.setProperty("--fit", `${fit}`);
  }

  #mark(name: string, elements: Set<Element>): void {
    for (const old of this.article.querySelectorAll(`.${name}`)) old.classList.toggle(name, elements.has(old));
    for (const each of elements) each.classList.add(name);
  }

  /** Whether a box would scroll sideways. Hidden ones have no width. */
  #isCramped(): boolean {
    return [...this.article.querySelectorAll(WIDE_BOXES)].some((box) => box.scrollWidth > box.clientWidth + 1);
  }

  #height(): number {
    const { scrollTop } = this.article;
    this.article.classList.add("measured");
    const height = this.article.offsetHeight;
    this.article.classList.remove("measured");
    this.article.scrollTop = scrollTop;
    return height;
  }
}
