// Shows one step by hiding the rest of the page, and sizes it for a 1280 x 720 screen that is scaled to the window.
import { required } from "../dom";
import type { Block } from "./blocks";
import { isFigure, isWide, resetFigure, sizeFigure } from "./figures";
import type { Step } from "./steps";

/** The height that a step may take below the section's title, and without it. See present.css. */
const ROOM = 584;
const FULL_ROOM = 668;

/** A step of nothing but paragraphs is hard to take in if it is full. */
const PROSE_ROOM = 440;

/** How far text and code may shrink to avoid scrolling. The smallest code is 17 px. */
const FITS = [1, 0.94, 0.88, 0.82, 0.76, 0.71];

const resultOf = ({ beside }: Step<Block>): Element[] => beside?.elements().filter(isOutput).slice(0, 1) ?? [];
const isOutput = (each: Element): boolean => each.matches(".outputs > *");

export class Stage {
  readonly article = required(document, "article");
  readonly #main = required(document, "main");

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

  fits(step: Step<Block>): boolean {
    this.#reveal(step);
    const besideHeight = this.article.querySelector<HTMLElement>(".beside")?.offsetHeight;
    if (besideHeight !== undefined && (besideHeight > ROOM || this.#isCramped(".beside, .code pre"))) return false;
    const isProse = !step.beside && step.blocks.filter(({ kind }) => kind === "paragraph").length > 1
      && step.blocks.every(({ kind }) => kind === "paragraph" || kind === "heading");
    return this.#height() <= (isProse ? PROSE_ROOM : ROOM);
  }

  /** Resolves when the step's charts are drawn. */
  async show(step: Step<Block>): Promise<void> {
    this.#reveal(step);
    await window.drawCharts?.(this.article);
  }

  /** Call it after each change of beat, which may change the step's height. */
  fit(step: Step<Block>): void {
    const [figure] = step.blocks.flatMap((block) => block.elements()).filter(isFigure);
    this.#sizeResult(step);
    if (figure) {
      sizeFigure(figure, { width: 0, height: 0 });
      this.article.style.removeProperty("--fit");
      sizeFigure(figure, { width: 1180, height: FULL_ROOM - this.#height() - 2 }, { mayScroll: true });
    } else {
      const isFitted = FITS.some((fit) => {
        this.article.style.setProperty("--fit", `${fit}`);
        return this.#height() <= FULL_ROOM && !this.#isCramped(".out-html, .prose .scroll, .prose > pre");
      });
      // A step that has to scroll anyway may as well be legible.
      if (!isFitted && this.#height() > FULL_ROOM) this.article.style.removeProperty("--fit");
    }
    this.#main.classList.toggle("full", this.#height() > ROOM);
  }

  /** Scrolls most of a screen, and says whether there was anything more to see. */
  scroll(direction: 1 | -1): boolean {
    const { scrollTop, scrollHeight, clientHeight } = this.article;
    if ((direction > 0 ? scrollHeight - clientHeight - scrollTop : scrollTop) < 4) return false;
    this.article.scrollBy(0, direction * 0.8 * clientHeight);
    return true;
  }

  #sizeResult(step: Step<Block>): void {
    const [figure] = resultOf(step).filter(isFigure);
    if (!figure) return;
    const captionHeight = figure.matches(".chart") ? 90 : 0;
    sizeFigure(figure, isWide(figure) ? { width: 1180, height: 340 } : { width: 660, height: ROOM - captionHeight });
  }

  #reveal(step: Step<Block>): void {
    const shown = new Set([...step.blocks.flatMap((block) => block.elements()), ...resultOf(step)]);
    const besides = resultOf(step).filter((result) => !isWide(result));
    const around = new Set<Element>([this.article]);
    for (const each of shown) {
      for (let parent = each.parentElement; parent && !around.has(parent); parent = parent.parentElement) {
        around.add(parent);
      }
    }
    const hidden = new Set([...around].flatMap((parent) => [...parent.children])
      .filter((child) => !shown.has(child) && !around.has(child) && !child.matches("thead")));
    this.#mark("offstage", hidden);
    this.#mark("beside", new Set(besides));
    for (const figure of [...shown].filter(isFigure)) resetFigure(figure);
    this.#sizeResult(step);
    this.article.style.removeProperty("--fit");
    this.article.classList.toggle("with-figure", besides.length > 0);
    this.article.classList.toggle("with-poll", [...shown].some((each) => each.matches(".poll")));
    this.#main.classList.toggle("cover", [...shown].some((each) => each.matches("h1, .closing *")));
    this.#main.classList.toggle("headed", [...shown].some((each) => each.matches("h1, h2")));
  }

  #mark(name: string, elements: Set<Element>): void {
    for (const old of this.article.querySelectorAll(`.${name}`)) old.classList.toggle(name, elements.has(old));
    for (const each of elements) each.classList.add(name);
  }

  /** Whether any of these boxes would scroll sideways. Hidden ones have no width. */
  #isCramped(selector: string): boolean {
    return [...this.article.querySelectorAll(selector)].some((box) => box.scrollWidth > box.clientWidth + 1);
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
