// Runs cells on request, one at a time, each after the cells that it needs. Then it redraws what is out of date.
import { type Content, element } from "../dom";
import { announcementOf } from "./announcement";
import type { LiveCell } from "./cell";
import { describeDownload, Download } from "./download";
import { Stopped } from "./engine";
import { formatDuration } from "./format";
import type { CellNode } from "../shared/graph";
import type { Notebook } from "./notebook";
import { RecordedOutputs } from "./recorded-outputs";
import { factsOf } from "./redrawing";
import type { Positions } from "../shared/controls/state";
import { nextToPrepare } from "../shared/preparing";
import { Redraws } from "../shared/redraws";
import { applyPlan, intactRunOf, planRun, positionOf, type StackEntry } from "../shared/stack";

export class Runner {
  readonly #notebook: Notebook;
  readonly #download = new Download();
  readonly #redraws = new Redraws();
  #stack: StackEntry[] = [];
  #queue: Promise<unknown> = Promise.resolve();
  #stops = 0;
  /** The cell that the reader asked for, while it runs. Another cell's activity could answer a prediction. */
  #watched: LiveCell | undefined;

  /** @param isBuilding Whether the engine is still being built. */
  constructor(notebook: Notebook, private readonly isBuilding: () => boolean) {
    this.#notebook = notebook;
    for (const cell of notebook.data.cells) this.#redraws.approve(cell);
    notebook.engine.onLoading = (loaded, total) => this.#showDownload(loaded, total);
    notebook.engine.onStatus = (text) => this.#watched?.showActivity(text);
    notebook.engine.onStop = () => {
      this.#stack = [];
      this.#download.end();
    };
    notebook.on("remove", (cell) => { if (cell.isQueued) this.stop(); });
  }

  /** Starts the engine and loads the course's libraries, so that the reader's first run doesn't wait for them. */
  warmUp(): void {
    const { engine, cells: [first] } = this.#notebook;
    if (engine.isStarted) return;
    // A failure is reported when the reader runs a cell.
    this.#enqueue(async () => {
      await engine.start();
      // A chapter's first cell may have its scaffolding too.
      const mayRunUnasked = this.#notebook.data.isCourseCode || first?.data?.isSetup;
      if (!first?.data || !mayRunUnasked || first.isEdited || this.#stack.length > 0) return;
      await this.#execute(this.#notebook.nodeOf(first));
    }).catch(() => {});
  }

  run(cell: LiveCell): void {
    if (cell.isQueued) return;
    cell.isQueued = true;
    if (this.isBuilding()) cell.showStatus("This cell will run as soon as C# is built");
    else cell.showStatus(this.#stack.length > 0 ? "Waiting" : "Starting C#");
    this.#enqueue(async () => {
      if (!cell.isQueued) return;
      await this.#runWithDependencies(cell);
      cell.isQueued = false;
      this.redraw();
    }).catch((error: Error) => {
      if (error instanceof Stopped) return;
      cell.isQueued = false;
      cell.showStatus(`The C# engine failed: ${error.message}`);
    });
  }

  /** Updates the results on show that are out of date. What couldn't be redrawn stays marked. */
  redraw(): void {
    if (this.#stack.length > 0) this.#redraw().catch(() => {});
  }

  /** Calls the function behind one of a cell's panels, and runs the cell first if it has to. */
  move(cell: LiveCell, panel: number, read: () => Positions): Promise<string> {
    const stops = this.#stops;
    const findRun = (): StackEntry | undefined => intactRunOf(this.#stack, this.#notebook.nodeOf(cell));
    const call = (): Promise<string | undefined> => this.#enqueue(async () => {
      if (stops !== this.#stops) throw new Stopped("Stopped.");
      const run = findRun();
      const control = run?.controls?.[panel];
      if (!run || control === undefined) return undefined;
      run.hasMoved = true;
      return this.#notebook.engine.move(control, read());
    });
    const moved = call().then(async (html) => {
      if (html !== undefined) return html;
      this.run(cell);
      const retried = await call();
      if (retried !== undefined) return retried;
      // The picture no longer fits its controls, even if the reader's fix brings back the code that drew it.
      this.#notebook.discardResult(cell);
      throw new Error("The cell couldn't run. The line under its code says why.");
    });
    return this.#download.showDuring(moved);
  }

  /**
   * Runs the next cell that a cell's controls need, without changing the page, and says whether there was one. It runs
   * only unchanged cells, and never at the cost of something that the reader has run.
   */
  prepare(cell: LiveCell): Promise<boolean> {
    return this.#enqueue(async () => {
      const notebook = this.#notebook;
      const isCourseCode = (node: CellNode): boolean =>
        Boolean(this.#cellOf(node).data) && !this.#cellOf(node).isEdited;
      const next = nextToPrepare(this.#stack, notebook.graph, notebook.nodeOf(cell), isCourseCode);
      const mutated = next && notebook.mutationsOf(next);
      if (!mutated || this.#stack.some(({ unsupported }) => unsupported)) return false;
      const { name, code } = this.#cellOf(next);
      const request = { name, code, keep: this.#stack.length, usings: next.usings };
      const { ok, controls } = await notebook.engine.run(request, undefined);
      // A cell that fails will run again when the reader asks, and then show why.
      this.#stack.push({ node: next, mutated, failed: !ok, unsupported: false, controls });
      return true;
    });
  }

  /** Stops the running cell and cancels the queued ones. By default, an engine that was in use restarts. */
  stop({ restarts = this.#stack.length > 0 } = {}): void {
    this.#stops++;
    for (const cell of this.#notebook.cells.filter(({ isQueued }) => isQueued)) {
      cell.isQueued = false;
      cell.showStatus(restarts ? "Stopped. C# is restarting." : "Stopped");
    }
    this.#notebook.engine.stop();
    if (restarts) this.warmUp();
  }

  #enqueue<Result>(job: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(job);
    this.#queue = result.catch(() => {});
    return result;
  }

  // Each cell is a job of its own, so that the reader's next run or move waits for one cell at most.
  async #redraw(): Promise<void> {
    const stops = this.#stops;
    const isWanted = (): boolean => stops === this.#stops && !this.#notebook.cells.some(({ isQueued }) => isQueued);
    while (await this.#enqueue(async () => isWanted() && this.#redrawNextCell()));
  }

  /** Runs one cell toward the next redraw, and says whether there was one. */
  async #redrawNextCell(): Promise<boolean> {
    const notebook = this.#notebook;
    await notebook.analyze();
    const plan = this.#redraws.plan(this.#stack, notebook.graph, (node) => factsOf(notebook, this.#cellOf(node)));
    if (!plan) return false;
    const next = plan.cells[0]!;
    const cell = this.#cellOf(next);
    applyPlan(this.#stack, plan);
    cell.showStatus("Updating");
    cell.isRedrawing = true;
    try {
      await this.#execute(next);
    } catch (error) {
      cell.showStatus("Stopped");
      throw error;
    } finally {
      cell.isRedrawing = false;
    }
    return true;
  }

  // Each run reveals what the cell mutates, and the reader may still be typing, so every step is planned afresh.
  async #runWithDependencies(cell: LiveCell): Promise<void> {
    const notebook = this.#notebook;
    const failed = new Set<string>();
    for (;;) {
      await notebook.engine.start();
      await notebook.analyze();
      const target = notebook.nodeOf(cell);
      const broken = [...target.needs].find(({ signature }) => failed.has(signature));
      if (broken) return cell.showStatus(this.#cellOf(broken).link(), " failed, and this cell depends on it.");

      const plan = planRun(this.#stack, notebook.graph, target);
      if (plan.restart) {
        cell.showStatus("Restarting C#");
        notebook.engine.stop();
        continue;
      }
      const next = plan.cells[0]!;
      const name = this.#cellOf(next).name.toLowerCase();
      cell.showStatus(next === target ? "Running" : `Running ${name} first (${plan.cells.length - 1} to go)`);
      applyPlan(this.#stack, plan);
      this.#watched = next === target ? cell : undefined;
      const entry = await this.#execute(next).finally(() => { this.#watched = undefined; });
      if (next === target) return;
      if (entry.failed) failed.add(next.signature);
    }
  }

  async #execute(node: CellNode): Promise<StackEntry> {
    const notebook = this.#notebook;
    const cell = this.#cellOf(node);
    const stack = this.#stack;
    const unset = stack.find((entry) => entry.unsupported && !entry.isRetired && [...node.reads].some(({ key }) => key === entry.node.key));
    const known = notebook.mutationsOf(node);
    const touched = [...node.touches].map(({ key }) => positionOf(stack, key));
    const request = { name: cell.name, keep: stack.length, usings: node.usings, watch: known ? [] : touched };
    const outputs = new RecordedOutputs(cell.outputs);
    this.#redraws.recordStart(node);
    try {
      // A skipped cell still takes its place on the engine's stack.
      const result = await notebook.engine.run({ ...request, code: unset ? "" : cell.code }, outputs);
      const mutated = known ?? result.mutated.map((position) => stack[position]!.node.key);
      const reason = unset ? ["It depends on ", this.#cellOf(unset.node).link(), "."] : result.unsupported;
      const status = result.ok ? `Took ${formatDuration(result.milliseconds)}` : "Failed with an error";
      if (reason) showUnsupported(cell, outputs, [reason].flat());
      else cell.showStatus(status, ...announcementOf(outputs.html, cell.outputs.matches(".folded")));

      const entry = { node, mutated, failed: !result.ok && !reason, unsupported: Boolean(reason), controls: result.controls };
      stack.push(entry);
      if (!entry.failed) this.#redraws.recordSuccess(node);
      notebook.recordResult(cell, node, mutated, result, outputs.html);
      return entry;
    } catch (error) {
      outputs.keepPanels();
      notebook.discardResult(cell);
      throw error;
    } finally {
      outputs.end();
    }
  }

  #cellOf(node: CellNode): LiveCell {
    return this.#notebook.cells.find(({ key }) => key === node.key)!;
  }

  #showDownload(loaded: number, total: number): void {
    const cell = this.#notebook.cells.find(({ isQueued }) => isQueued);
    this.#download.update(loaded, total);
    cell?.showStatus(...loaded < total ? describeDownload(loaded, total) : ["Starting C#"]);
  }
}

function showUnsupported(cell: LiveCell, outputs: RecordedOutputs, reason: Content[]): void {
  const keepsOriginal = !cell.isEdited && cell.originalOutputs !== "";
  if (keepsOriginal) {
    outputs.clear();
    for (const output of element("template", { innerHTML: cell.originalOutputs }).content.children) {
      outputs.add(output.outerHTML);
    }
  }
  const saved = keepsOriginal ? " Showing the notebook's saved output." : "";
  cell.showStatus("This cell cannot run in a browser. ", ...reason, saved);
}
