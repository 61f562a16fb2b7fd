// <control-panel>: the controls of a cell's `Interact`, above its outputs, which are the element's children.
import { button, element } from "../../dom";
import { AttackRow } from "./attack/row";
import { ATTACK_STYLES } from "./attack/styles";
import { type Feat, Feats } from "./feats";
import { Fit } from "./fit";
import { Goal } from "./goal";
import { createRow, keyOf } from "./inputs";
import { describe, OutcomeMap, setText } from "./map";
import { isAttack, Moves } from "./moves";
import { foldedStill, playWin, rememberView, titleOf } from "./result";
import type { Row } from "./row";
import { type ControlState, isGame, type Positions, readState } from "./state";
import { OUTPUT_STYLES, STYLES } from "./styles";

/** What runs the functions: the book's engine, or the editor's. */
export interface ControlHost {
  canMove(panel: ControlPanel): boolean;
  /** Resolves to a panel that isn't on the page. If it rejects, the reader sees the error's message. */
  move(panel: ControlPanel, read: () => Positions): Promise<HTMLElement>;
  stop(panel: ControlPanel): void;
  /** Draws the charts among a panel's new children. */
  adopt(panel: ControlPanel): Promise<void>;
  /** Whether the code behind a panel differs from the course's. */
  isEdited(panel: ControlPanel): Promise<boolean>;
  /** What the reader has ever achieved in a panel's round. Call `updateTick` when that changes. */
  featsOf(panel: ControlPanel): readonly Feat[];
  saveFeat(panel: ControlPanel, feat: Feat): void;
  /** Returns what takes the reader to the game after a panel's, if there is one. It's asked only after a win. */
  nextRound?(panel: ControlPanel): (() => void) | undefined;
}

/** How long a call may take before the panel says that it's running, and offers to stop it. */
const PATIENCE_MS = 700;
const OWN_KEYS = /^(Arrow\w+|Home|End| |Enter)$/;
const STATIC = "These controls need C#, which this copy of the book can't run. The README says how to serve the book.";

const [styles, outputStyles] = [new CSSStyleSheet(), new CSSStyleSheet()];
styles.replaceSync(STYLES + ATTACK_STYLES);
outputStyles.replaceSync(OUTPUT_STYLES);
document.adoptedStyleSheets = [...document.adoptedStyleSheets, outputStyles];

export class ControlPanel extends HTMLElement {
  static #host: ControlHost | undefined;
  readonly #fields = element("fieldset", { ariaLabel: "Controls" });
  readonly #goal = new Goal();
  readonly #feats = new Feats();
  readonly #tick = element("p", { className: "earlier" });
  readonly #announcement = element("p", { className: "announcement", role: "status" });
  readonly #reset = button("Reset", () => this.reset(), { ariaLabel: "Reset the controls" });
  readonly #showMap = button("Outcome map", () => this.#toggleMap(),
    { className: "show-map", title: "The outcome of every setting" });
  readonly #showHarm = button("Show me", () => this.#drawHarm());
  readonly #next = button("Next round", () => ControlPanel.#host!.nextRound!(this)?.(), { className: "next-round" });
  readonly #stop = button("Stop", () => ControlPanel.#host!.stop(this));
  readonly #static = element("div", { className: "static" }, STATIC);
  readonly #notice = element("p", { className: "notice", role: "status" });
  readonly #result = element("slot");
  readonly #picture = element("div", { className: "picture" }, this.#notice, this.#result);
  #rows = new Map<string, Row>();
  #attack: AttackRow | undefined;
  #moves: Moves | undefined;
  #timer: number | undefined;
  #map: OutcomeMap | undefined;
  /** Only its button opens the map, because that moves the sliders and takes room from the picture. */
  #isMapOpen = false;
  /** On a slide, the map takes the picture's place. */
  #isStaged = false;
  #fit: Fit | undefined;
  #hasPlayedWin = false;
  /** The page has scrolled to where the verdict will appear, but its text may need more room. */
  #awaitsVerdict = false;
  /** What a screen reader has yet to hear about. */
  #news: "result" | "map" | undefined;

  static connect(host: ControlHost): void {
    ControlPanel.#host = host;
    for (const panel of document.querySelectorAll<ControlPanel>("control-panel")) panel.#render();
  }

  connectedCallback(): void {
    const state = this.#moves ? undefined : readState(this.dataset.state ?? "");
    if (!state) return;
    const inputs = element("div", { className: "inputs" });
    this.#moves = new Moves(state, (read, showsOutputs) => this.#call(read, showsOutputs), () => this.#render());
    this.#moves.isEdited = () => ControlPanel.#host!.isEdited(this);
    this.#map = new OutcomeMap(this.#moves);
    this.#fit = new Fit(this, inputs, this.#result);
    const { task, status, feedback } = this.#goal;
    const buttons = [this.#showHarm, this.#showMap, this.#fit.button, this.#reset];
    const footer = element("div", { className: "footer" }, task, status, ...buttons);
    if (state.still) this.#static.append(foldedStill(state.still));
    inputs.append(this.#tick, this.#fields, footer, feedback, this.#next, this.#static, this.#announcement);
    inputs.part.add("inputs");
    this.#picture.part.add("picture");
    const shadow = this.attachShadow({ mode: "open" });
    shadow.adoptedStyleSheets = [styles];
    shadow.append(inputs, this.#picture);
    // The page around it would turn, or select another cell.
    inputs.addEventListener("keydown", (event) => {
      if (OWN_KEYS.test(event.key) && !(event.key === "Enter" && (event.ctrlKey || event.metaKey || event.shiftKey))) event.stopPropagation();
    });
    this.#render();
  }

  /** Shows the result of a new run of its cell, and returns false if that needs an element of its own. */
  take(fresh: HTMLElement): boolean {
    const state = fresh.localName === this.localName && readState(fresh.dataset.state ?? "");
    if (!state || !this.#moves) return false;
    this.#announcement.textContent = "";
    void this.#show(fresh, true);
    void this.#moves.restart(state);
    return true;
  }

  /** Whether its goal is to break a design. */
  get isAttack(): boolean {
    return this.#moves !== undefined && isAttack(this.#moves.shown);
  }

  get isGame(): boolean {
    return this.#moves !== undefined && isGame(this.#moves.shown);
  }

  get isWon(): boolean {
    return this.#moves?.isWon ?? false;
  }

  /** Whether the verdict on the reader's edit is green. */
  get isFixed(): boolean {
    return this.#feats.isFixed;
  }

  get hasHarmToShow(): boolean {
    return this.#moves?.hasHarmToShow ?? false;
  }

  /** The result on show, if the reader's own move has led to it. */
  get attempt(): ControlState | undefined {
    return this.#moves?.isAtStart === false ? this.#moves.shown : undefined;
  }

  hasEarned(feat: Feat): boolean {
    return ControlPanel.#host?.featsOf(this).includes(feat) ?? false;
  }

  /** Makes the winning move, which then earns no tick. An attack needs no setting. */
  giveAway(setting: Positions = {}): void {
    void this.#moves?.giveAway(setting);
  }

  /** From now on, a green verdict earns no tick. */
  giveFixAway(): void {
    this.#feats.isFixGivenAway = true;
  }

  /** Adapts it to a slide of the presenter view or a screen of an episode, whose styles these are. */
  stage(slideStyles: CSSStyleSheet): void {
    if (this.#isStaged || !this.shadowRoot) return;
    this.#isStaged = true;
    this.#isMapOpen = false;
    this.shadowRoot.adoptedStyleSheets = [styles, slideStyles];
    this.#render();
  }

  /** Scrolls just far enough to show where the verdict on an edit appears. */
  showVerdict(): void {
    const { status, feedback } = this.#goal;
    for (const part of this.#attack ? [this.#attack.root] : [feedback, status]) part.scrollIntoView({ block: "nearest" });
    this.#awaitsVerdict = this.#moves?.isRunning ?? false;
  }

  /** Shows what the reader has achieved here before. */
  updateTick(): void {
    setText(this.#tick, this.#feats.describe(ControlPanel.#host?.featsOf(this) ?? []));
  }

  /** Moves the inputs back to their starts, and shows that result. */
  reset(): void {
    void this.#moves?.reset();
  }

  /** Empties the outcome map. Call it when the code behind the panel has been edited. */
  forget(): void {
    this.#moves?.forget();
  }

  async #call(read: () => Positions, showsOutputs: boolean): Promise<ControlState> {
    this.#timer = window.setTimeout(() => this.#notice.replaceChildren("Running…", this.#stop), PATIENCE_MS);
    try {
      const fresh = await ControlPanel.#host!.move(this, read);
      const state = readState(fresh.dataset.state!)!;
      // A verdict announces itself.
      if (showsOutputs || !state.verdict) this.#news = showsOutputs ? "result" : "map";
      if (!showsOutputs) return state;
      // Otherwise there would be a frame without a picture.
      await Promise.allSettled([...fresh.querySelectorAll("img")].map(({ src }) => element("img", { src }).decode()));
      await this.#show(fresh, false);
      return state;
    } finally {
      clearTimeout(this.#timer);
      if (this.shadowRoot!.activeElement === this.#stop) this.#reset.focus({ preventScroll: true });
      this.#notice.replaceChildren();
    }
  }

  async #show(fresh: HTMLElement, isNewCode: boolean): Promise<void> {
    const restoreView = rememberView(this);
    for (const chart of this.querySelectorAll(".chart")) chart.dispatchEvent(new Event("discard"));
    this.replaceChildren(...fresh.childNodes);
    await ControlPanel.#host?.adopt(this);
    this.#fit!.update(isNewCode);
    restoreView();
    this.dispatchEvent(new Event("controlresult", { bubbles: true }));
  }

  #render(): void {
    if (!this.#moves) return;
    const { isAtStart, isCurrent, isRunning, problem } = this.#moves;
    const canMove = ControlPanel.#host?.canMove(this) ?? false;
    this.#goal.render(this.#moves);
    if (this.#moves.isWon) this.dispatchEvent(new Event("goalmet", { bubbles: true }));
    const feat = this.#feats.follow(this.#moves);
    if (feat) ControlPanel.#host?.saveFeat(this, feat);
    this.updateTick();
    this.#renderRows(this.#moves);
    this.#fields.disabled = this.#reset.hidden = !canMove;
    this.#showHarm.hidden = this.#attack !== undefined || !this.#moves.hasHarmToShow;
    this.#next.hidden = !(this.isWon || this.isFixed) || ControlPanel.#host?.nextRound?.(this) === undefined;
    this.#static.hidden = ControlPanel.#host !== undefined;
    this.#reset.ariaDisabled = `${isAtStart}`;
    this.#picture.classList.toggle("outdated", !isCurrent);
    this.ariaBusy = isCurrent ? null : "true";
    this.dispatchEvent(new Event("panelchange"));
    if (isRunning) return;
    if (this.#awaitsVerdict) this.#followVerdict();
    const waiting = problem === undefined ? "Release to update." : `${problem} This result is for earlier values.`;
    this.#notice.textContent = isCurrent ? problem ?? "" : waiting;
    if (!this.#moves.isSettled) return;
    this.#announce(this.#moves.shown);
    if (this.#moves.isWon && !isAtStart) this.#playFirstWin();
  }

  #followVerdict(): void {
    this.#awaitsVerdict = false;
    const { top } = (this.#attack?.root ?? this.#goal.status).getBoundingClientRect();
    const hasReaderStayed = top >= 0 && top <= innerHeight;
    if (hasReaderStayed) this.showVerdict();
  }

  #drawHarm(): void {
    // The button is about to disappear.
    this.#reset.focus({ preventScroll: true });
    void this.#moves!.showHarm();
  }

  #playFirstWin(): void {
    if (!this.#hasPlayedWin) playWin(this);
    this.#hasPlayedWin = true;
  }

  #toggleMap(): void {
    this.#isMapOpen = !this.#isMapOpen;
    this.#render();
    if (this.#isMapOpen) this.#map!.focus();
    // The presenter view has to make room for it.
    this.dispatchEvent(new Event("controlresult", { bubbles: true }));
  }

  #announce({ outcome, goal }: ControlState): void {
    if (!this.#news) return;
    const sentences = this.#news === "map" ? [`Outcomes: ${this.#map!.summary}.`]
      : [titleOf(this), outcome && `Outcome: ${describe(outcome)}.`, goal?.isMet && `Goal met. ${goal.success ?? ""}`];
    this.#announcement.textContent = sentences.filter(Boolean).join(" ");
    this.#news = undefined;
  }

  #renderAttack(moves: Moves): void {
    if (moves.shown.attack) {
      this.#attack ??= new AttackRow(this, this.#picture, moves);
      this.#attack.update();
    } else {
      this.#attack?.dispose();
      this.#attack = undefined;
    }
  }

  #renderRows(moves: Moves): void {
    const earlier = this.#rows;
    this.#rows = new Map(moves.inputs.map((input) => {
      const row = earlier.get(keyOf(input)) ?? createRow(input, (value, isHeld) => void moves.set(input.name, value, isHeld));
      row.update(input);
      return [keyOf(input), row];
    }));
    this.#renderAttack(moves);
    // Moving a row would end a drag and lose the focus, so those that stay are left alone.
    const roots = [...this.#rows.values()].map(({ root }) => root);
    // An order's labels are too long for the map's cells.
    const hasOutcomes = moves.outcomes.isWanted && roots.length > 0 && moves.inputs.every(({ kind }) => kind !== "order");
    const hasGoal = this.#goal.task.hasChildNodes();
    const hasMap = hasOutcomes && this.#isMapOpen;
    const closeMap = this.#isStaged ? "Picture" : "Hide outcomes";
    this.#showMap.hidden = !hasOutcomes;
    setText(this.#showMap, hasMap ? closeMap : "Outcome map");
    this.classList.toggle("with-map", hasMap && this.#isStaged);
    if (this.#attack) roots.push(this.#attack.root);
    if (hasMap) roots.push(this.#map!.root);
    for (const old of [...this.#fields.children]) if (!roots.includes(old as HTMLElement)) old.remove();
    roots.forEach((root, index) => {
      if (this.#fields.children[index] !== root) this.#fields.insertBefore(root, this.#fields.children[index] ?? null);
    });
    if (hasMap) this.#map!.render(hasGoal, this.#goal.hasBeenMet);
  }
}

customElements.define("control-panel", ControlPanel);
