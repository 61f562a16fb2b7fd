// Gives a <diagram-view> around an image a stepper or a player, a layout for phones, and tabs if it has both a map and
// a timeline. It all lives in a shadow root, so the output's own HTML stays as the engine sent it, for the code that
// compares and restores outputs.
import { button, element } from "../../dom";
import { type Drawing, readDrawing, readSvg, type Step } from "./markers";
import { prefersStillness } from "./pace";
import { Sheet } from "./sheet";
import { STYLES } from "./styles";

export type Tab = "Map" | "Timeline";

const TABS: Tab[] = ["Map", "Timeline"];

const styles = new CSSStyleSheet();
styles.replaceSync(STYLES);

const tabOf = ({ film }: Drawing): Tab => film ? "Map" : "Timeline";

export class DiagramView extends HTMLElement {
  /** The tab that the reader has pressed, if any. */
  chosenTab: Tab | undefined;

  readonly #tabs = element("span", { className: "tabs", role: "group", ariaLabel: "View" },
    ...TABS.map((tab) => button(tab, () => this.choose(tab))));
  readonly #sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#sheet?.offerZoom()));
  #sheet: Sheet | undefined;
  #otherSheet: Sheet | undefined;

  /** That of the open tab. Undefined until it's on the page, and for an image that isn't an SVG with a size. */
  get drawing(): Drawing | undefined {
    return this.#sheet?.drawing;
  }

  /** Whether a slide keeps the buttons under it, because the picture is made to be played. */
  get hasPlayer(): boolean {
    return this.#sheet?.controls.part.contains("player") ?? false;
  }

  /** Whether a map is playing, or has stopped before its end. */
  get isRewound(): boolean {
    return this.#sheet?.isRewound ?? false;
  }

  connectedCallback(): void {
    this.#sizes.observe(this);
    const src = this.shadowRoot ? undefined : this.querySelector("img")?.getAttribute("src");
    const drawing = src ? readDrawing(src) : undefined;
    if (!src || !drawing) return;
    this.attachShadow({ mode: "open" }).adoptedStyleSheets = [styles];
    const sheet = new Sheet(drawing, src, element("slot"));
    if (drawing.film) sheet.controls.part.replace("controls", "player");
    this.#open(sheet, drawing.otherView !== undefined);
  }

  disconnectedCallback(): void {
    this.#sizes.disconnect();
  }

  /** Opens a tab, if it has that view. */
  choose(tab: Tab): void {
    this.chosenTab = tab;
    const sheet = this.#sheet;
    const other = sheet && tabOf(sheet.drawing) !== tab ? this.#otherSheet ?? this.#createOther(sheet) : undefined;
    if (!other) return;
    const hadFocus = this.#tabs.matches(":focus-within");
    this.#otherSheet = sheet;
    this.#open(other, true);
    if (hadFocus) this.#tabs.querySelector<HTMLElement>("[aria-pressed=true]")!.focus({ preventScroll: true });
    this.dispatchEvent(new Event("viewchange", { bubbles: true }));
  }

  /** Marks one of its drawing's steps, or shows the whole diagram. */
  show(step: Step | undefined): void {
    this.#sheet?.show(step);
  }

  /** Takes a map to its still picture. */
  skipToEnd(): void {
    this.#sheet?.skipToEnd();
  }

  /** Adds a layer over each layout of the open tab, for marks that aren't the diagram's own. */
  addLayers(): SVGSVGElement[] {
    return this.#sheet?.addLayers() ?? [];
  }

  /** Plays its run once and quickly, unless the reader has asked for less motion. */
  play(): void {
    if (!prefersStillness()) this.#sheet?.playable?.playQuickly();
  }

  #open(sheet: Sheet, hasTabs: boolean): void {
    this.#sheet = sheet;
    this.shadowRoot!.replaceChildren(sheet.root);
    if (!hasTabs) return;
    sheet.controls.querySelector(".zoom")!.after(this.#tabs);
    for (const tab of this.#tabs.children) tab.ariaPressed = `${tab.textContent === tabOf(sheet.drawing)}`;
    sheet.offerZoom();
  }

  #createOther({ drawing: { otherView = "" }, controls }: Sheet): Sheet | undefined {
    const drawing = readSvg(otherView);
    if (!drawing) return undefined;
    const src = `data:image/svg+xml,${encodeURIComponent(otherView)}`;
    const { alt } = this.querySelector("img")!;
    const sheet = new Sheet(drawing, src, element("img", { src, alt, className: "other" }));
    sheet.controls.part.value = controls.part.value;
    return sheet;
  }
}

// Both of the VS Code extension's renderers bring it.
if (!customElements.get("diagram-view")) customElements.define("diagram-view", DiagramView);
