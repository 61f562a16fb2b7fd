// Renders a cell's controls, and has the extension call their function. A move changes nothing in the notebook.
import type { OutputItem, RendererContext } from "vscode-notebook-renderer";
import { element } from "../../dom";
import type { Feat } from "../../shared/controls/feats";
import { ControlPanel } from "../../shared/controls/panel";
import { type ControlState, type Positions, readState } from "../../shared/controls/state";
import "../../shared/diagram/main";
import { hash } from "../../shared/hash";
import type { CodeEdited, ControlRequest, ControlResponse, PanelKey } from "../contract";

type RenderChart = (json: string) => HTMLElement;

export class Panels {
  /** By key. A cell's panel is used again when the cell runs again, so that it keeps the reader's values. */
  readonly #byKey = new Map<string, ControlPanel>();
  readonly #addresses = new WeakMap<ControlPanel, { key: PanelKey | undefined; hash: string }>();
  readonly #feats = new WeakMap<ControlPanel, Feat[]>();
  readonly #hasNextRound = new WeakMap<ControlPanel, boolean>();
  readonly #listeners = new Map<number, (response: ControlResponse) => void>();
  #lastId = 0;
  #lastFocused: HTMLElement | undefined;

  constructor(private readonly context: RendererContext<unknown>, private readonly renderChart: RenderChart) {
    context.onDidReceiveMessage?.((message: ControlResponse | CodeEdited) =>
      message.type === "edited" ? this.#forget(message.cells) : this.#listeners.get(message.id)?.(message));
    document.addEventListener("goalmet", ({ target }) => {
      const cell = this.#addresses.get(target as ControlPanel)?.key?.[0];
      if (cell !== undefined) this.#send({ type: "won", cell });
    });
    document.addEventListener("focusin", (event) => { this.#lastFocused = event.composedPath()[0] as HTMLElement; });
    ControlPanel.connect({
      canMove: () => context.postMessage !== undefined,
      move: (panel, read) => this.#move(panel, read),
      stop: () => this.#send({ type: "stop" }),
      adopt: (panel) => window.drawCharts!(panel),
      isEdited: (panel) => this.#compare(panel),
      featsOf: (panel) => this.#feats.get(panel) ?? [],
      saveFeat: (panel, feat) => this.#syncFeats(panel, feat),
      nextRound: (panel) => this.#hasNextRound.get(panel)
        ? () => this.#send({ type: "next", ...this.#addresses.get(panel)! })
        : undefined,
    });
  }

  async render(item: OutputItem, place: HTMLElement): Promise<void> {
    const state = readState(item.text());
    if (!state) return place.replaceChildren("These controls come from a newer version of the course. Run the cell again.");
    const key = (item.metadata as { panel?: PanelKey } | undefined)?.panel;
    const [fresh, old] = [this.#create(state), this.#byKey.get(JSON.stringify(key))];
    const panel = old ?? fresh;
    this.#identify(panel, key, hash(item.text()));
    place.replaceChildren(panel);
    this.#syncFeats(panel);
    if (old?.take(fresh)) this.#restoreFocus(old);
    else await window.drawCharts!(panel);
  }

  /** A run takes its cell's panel out of the frame, which drops the focus. The reader may have moved on since. */
  #restoreFocus(panel: ControlPanel): void {
    const isDropped = document.hasFocus() && document.activeElement === document.body;
    const control = this.#lastFocused;
    if (isDropped && control && panel.shadowRoot!.contains(control)) control.focus({ preventScroll: true });
  }

  #syncFeats(panel: ControlPanel, feat?: Feat): void {
    const id = ++this.#lastId;
    this.#listeners.set(id, (response) => {
      this.#listeners.delete(id);
      if (response.type !== "feats") return;
      this.#feats.set(panel, response.feats);
      this.#hasNextRound.set(panel, response.hasNextRound);
      panel.updateTick();
    });
    this.#send({ type: "feats", id, ...this.#addresses.get(panel)!, feat });
  }

  #compare(panel: ControlPanel): Promise<boolean> {
    const id = ++this.#lastId;
    return new Promise<boolean>((resolve) => {
      this.#listeners.set(id, (response) => resolve(response.type !== "compared" || response.isEdited));
      this.#send({ type: "compare", id, ...this.#addresses.get(panel)! });
    }).finally(() => this.#listeners.delete(id));
  }

  #forget(cells: string[]): void {
    for (const [key, panel] of this.#byKey) if (cells.includes((JSON.parse(key) as PanelKey)[0])) panel.forget();
  }

  #identify(panel: ControlPanel, key: PanelKey | undefined, hash: string): void {
    this.#addresses.set(panel, { key, hash });
    if (key) this.#byKey.set(JSON.stringify(key), panel);
  }

  #create({ outputs = [], ...state }: ControlState): ControlPanel {
    const panel = document.createElement("control-panel") as ControlPanel;
    panel.dataset.state = JSON.stringify(state);
    panel.append(...outputs.map((forms) => this.#output(forms)));
    return panel;
  }

  #output(forms: Record<string, unknown>): HTMLElement {
    const figure = forms["application/vnd.plotly.v1+json"];
    const [svg, png, html, text = ""] = ["image/svg+xml", "image/png", "text/html", "text/plain"]
      .map((type) => typeof forms[type] === "string" ? forms[type] : undefined);
    if (figure) return this.renderChart(JSON.stringify(figure));
    if (svg) {
      const bytes = Array.from(new TextEncoder().encode(svg), (byte) => String.fromCharCode(byte)).join("");
      const view = document.createElement("diagram-view");
      view.append(element("img", { src: `data:image/svg+xml;base64,${btoa(bytes)}`, alt: text }));
      return view;
    }
    if (png) return element("img", { src: `data:image/png;base64,${png}`, alt: text });
    // As for any other output, only a trusted workspace gets HTML.
    return html && this.context.workspace.isTrusted ? element("div", { innerHTML: html }) : element("pre", {}, text);
  }

  #move(panel: ControlPanel, read: () => Positions): Promise<HTMLElement> {
    const id = ++this.#lastId;
    const ask = (): void => this.#send({ type: "move", id, ...this.#addresses.get(panel)!, positions: read() });
    return new Promise<HTMLElement>((resolve, reject) => {
      this.#listeners.set(id, (response) => {
        if ("key" in response) this.#identify(panel, response.key, "");
        if (response.type === "ready") ask();
        else if (response.type === "moved") resolve(this.#create(response.state));
        else if (response.type === "failed") reject(new Error(response.message));
      });
      ask();
    }).finally(() => this.#listeners.delete(id));
  }

  #send(request: ControlRequest): void {
    this.context.postMessage?.(request);
  }
}
