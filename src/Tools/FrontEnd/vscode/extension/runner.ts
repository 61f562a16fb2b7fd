// Runs one notebook's cells on request, one at a time, each after the cells that it needs.
// Then it redraws what is out of date.
import * as vscode from "vscode";
import type { ControlState, Positions } from "../../shared/controls/state";
import { nextToPrepare } from "../../shared/preparing";
import { applyPlan, intactRunOf, planRun, positionOf, type StackEntry } from "../../shared/stack";
import { showActivity } from "./activity";
import type { Node } from "./dependencies";
import { explainEarlierVersion } from "./earlier-version";
import { Stopped } from "./engine";
import { noteRequest } from "./lesson-answers";
import { explainMissingSetup } from "./new-notebook";
import { asRunOn, currentRunOf, isOutdated } from "./on-top";
import { CellOutputs, errorOutput, type OutputMessage } from "./outputs";
import { factsOf } from "./redrawing";
import type { Session } from "./sessions";

const ONLY_IMPORTS = /^(#!import "[^"]*setup\.csx"\s*)+$/;

interface Run {
  number: number;
  cell: vscode.NotebookCell;
  outputs: CellOutputs;
  isShown: boolean;
}

interface Step {
  /** How many cells still have to run before the one that the reader asked for. */
  toGo: number;
  /** The engine rewinds for it, and watches what it mutates. */
  isPlanned: boolean;
  /** It runs ahead of the reader, so it changes nothing in the notebook, even if it fails. */
  isUnasked?: boolean;
}

export class Runner {
  /** The cells that are waiting or running. */
  readonly #executions = new Map<vscode.NotebookCell, vscode.NotebookCellExecution>();
  readonly #waiting: vscode.NotebookCell[] = [];
  /** Each cell's latest run. */
  readonly #runs = new Map<vscode.NotebookCell, Run>();
  #count = 0;
  #interrupt = new vscode.CancellationTokenSource();
  #working: Promise<void> | undefined;
  #redrawing: Promise<void> | undefined;
  /** A cell has run for a move that hasn't arrived. A redraw could make it run again, and so on for ever. */
  #isMoveDue = false;
  /** The end of the runs, moves and redraws, which take turns on the engine. */
  #queue: Promise<unknown> = Promise.resolve();
  /** The running cell, unless its result is hidden, because its activity could answer a prediction too. */
  #watched: vscode.NotebookCell | undefined;

  constructor(private readonly controller: vscode.NotebookController, private readonly session: Session) {
    session.onOutputs = (outputs) => this.#receive(outputs);
    session.onStatus = (text) => { if (this.#watched) showActivity(this.#watched, text); };
  }

  run(cells: vscode.NotebookCell[], { isForMove = false } = {}): Promise<void> {
    this.#isMoveDue = isForMove;
    this.session.claimEngine();
    noteRequest(cells);
    for (const cell of cells.filter((each) => !this.#executions.has(each))) {
      this.#executions.set(cell, this.controller.createNotebookCellExecution(cell));
      this.#waiting.push(cell);
    }
    const { token } = this.#interrupt;
    return this.#working ??= this.#work().finally(() => {
      this.#working = undefined;
      this.#startRedrawing(token);
    });
  }

  /** Resolves when the results that the last run made stale have been redrawn. */
  async redrawn(): Promise<void> {
    await this.#redrawing;
  }

  /** Calls the function behind one of a cell's panels. Resolves to undefined if the cell has to run first. */
  async move(cell: vscode.NotebookCell, panel: number, positions: Positions): Promise<ControlState | undefined> {
    const { token } = this.#interrupt;
    this.session.claimEngine();
    await this.#working;
    return this.#enqueue(async () => {
      if (this.#isMoveDue) {
        this.#isMoveDue = false;
        this.#startRedrawing(token);
      }
      if (token.isCancellationRequested) throw new Stopped("Stopped.");
      const control = this.controlOf(cell, panel);
      if (control === undefined) return undefined;
      this.#runOf(cell)!.hasMoved = true;
      return await this.session.engine.move(control, positions, token) ?? Promise.reject(new Stopped("Stopped."));
    });
  }

  /** Runs a cell and those that it needs, unseen and as far as they are the course's own. It starts no engine. */
  async prepare(cell: vscode.NotebookCell): Promise<void> {
    const { token } = this.#interrupt;
    while (await this.#enqueue(() => this.#prepareNextCell(cell, token)));
  }

  /** Whether a cell or one that it depends on differs from the course's. */
  isEdited(key: string): boolean {
    return this.session.dependencies.isEdited(key);
  }

  /** Finds the ID of one of a cell's panels, if its function is ready to be called. */
  controlOf(cell: vscode.NotebookCell, panel: number): string | undefined {
    return this.#runOf(cell)?.controls?.[panel];
  }

  interrupt(): void {
    this.#cancelWaiting();
    this.#interrupt.cancel();
    this.#interrupt = new vscode.CancellationTokenSource();
  }

  async #work(): Promise<void> {
    for (let cell; (cell = this.#waiting.shift());) {
      const execution = this.#executions.get(cell)!;
      execution.start(Date.now());
      const { token } = this.#interrupt;
      const ok = await this.#enqueue(() => this.#runTarget(cell, token)).catch((error: Error) => {
        if (error instanceof Stopped) return undefined;
        void execution.appendOutput(errorOutput("EngineError", error.message));
        return false;
      });
      this.#executions.delete(cell);
      this.#end(execution, ok);
      if (!ok) {
        this.#isMoveDue = false;
        this.#cancelWaiting();
      }
      this.session.announceChange();
    }
  }

  #enqueue<Result>(job: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(job);
    this.#queue = result.catch(() => {});
    return result;
  }

  #startRedrawing(token: vscode.CancellationToken): void {
    // What couldn't be redrawn stays marked.
    if (this.session.isRepeatable) this.#redrawing = this.#redraw(token).catch(() => {});
  }

  // Each cell is a job of its own, so that the reader's next run or move waits for one cell at most.
  async #redraw(token: vscode.CancellationToken): Promise<void> {
    while (await this.#enqueue(() => this.#redrawNextCell(token)));
  }

  /** Runs one cell toward the next redraw, and says whether there was one. */
  async #redrawNextCell(token: vscode.CancellationToken): Promise<boolean> {
    const { session } = this;
    const { dependencies } = session;
    // An empty stack means that the engine has been stopped, and analyzing would start another.
    if (session.stack.length === 0) return false;
    const graph = await session.analyze();
    if (this.#working || this.#isMoveDue || token.isCancellationRequested) return false;
    const plan = dependencies.redraws.plan(session.stack, graph, ({ index }) => factsOf(dependencies, graph[index]!));
    if (!plan) return false;
    applyPlan(session.stack, plan);
    await this.#execute(graph[plan.cells[0]!.index]!, undefined, token, { toGo: 0, isPlanned: true });
    return true;
  }

  /** Runs one cell toward `cell`, and says whether to go on. */
  async #prepareNextCell(cell: vscode.NotebookCell, token: vscode.CancellationToken): Promise<boolean> {
    const { session } = this;
    if (!session.hasEngine) return false;
    const graph = await session.analyze();
    const target = graph.find((node) => node.cell === cell);
    if (!target || !session.hasEngine || this.#working || token.isCancellationRequested) return false;
    const { dependencies } = session;
    // An unseen run would leave a stale output as it is, so that waits for the reader.
    const mayRun = (node: Node): boolean =>
      dependencies.isPublished(node) && !node.hasSideEffects && !dependencies.isStale(node);
    const next = nextToPrepare(session.stack, graph, target, mayRun);
    return next !== undefined && this.#execute(next, undefined, token, { toGo: 0, isPlanned: true, isUnasked: true });
  }

  #end(execution: vscode.NotebookCellExecution, ok: boolean | undefined): void {
    const { cell } = execution;
    const run = this.#runs.get(cell);
    if (!ok || !run?.outputs.isUnsolved) return execution.end(ok, Date.now());
    // A check runs without an error even if the answer is wrong, and that mustn't get a green tick.
    execution.end(undefined, Date.now());
    // VS Code saves a run's number only if it gets a tick or a cross. A deleted cell has no index.
    if (cell.index < 0) return;
    const metadata = { ...cell.metadata, execution_count: run.number };
    const edit = new vscode.WorkspaceEdit();
    edit.set(cell.notebook.uri, [vscode.NotebookEdit.updateCellMetadata(cell.index, metadata)]);
    void vscode.workspace.applyEdit(edit);
  }

  #cancelWaiting(): void {
    for (const cell of this.#waiting.splice(0)) {
      this.#executions.get(cell)!.end(undefined);
      this.#executions.delete(cell);
    }
  }

  #runOf(cell: vscode.NotebookCell): StackEntry | undefined {
    const { stack, dependencies, isRepeatable } = this.session;
    const node = dependencies.graph?.find((each) => each.cell === cell);
    return node && (isRepeatable ? intactRunOf(stack, node) : currentRunOf(stack, node));
  }

  #runTarget(cell: vscode.NotebookCell, token: vscode.CancellationToken): Promise<boolean | undefined> {
    return this.session.isRepeatable ? this.#runAsIfFresh(cell, token) : this.#runOnTop(cell, token);
  }

  // Each run reveals what the cell mutates, and the reader may still be typing, so every step is planned afresh.
  async #runAsIfFresh(cell: vscode.NotebookCell, token: vscode.CancellationToken): Promise<boolean | undefined> {
    const { session } = this;
    for (;;) {
      const graph = await session.analyze();
      const target = graph.find((node) => node.cell === cell);
      if (!target || token.isCancellationRequested) return undefined;
      const plan = planRun(session.stack, graph, target);
      if (plan.restart) {
        session.stop();
        continue;
      }
      const next = graph[plan.cells[0]!.index]!;
      applyPlan(session.stack, plan);
      const ok = await this.#execute(next, cell, token, { toGo: plan.cells.length - 1, isPlanned: true });
      if (next === target) return ok;
      if (!ok && (token.isCancellationRequested || await this.#stillNeeds(cell, next))) {
        return this.#blame(next, target, token);
      }
    }
  }

  /** A cell may be needed only in case it changes a variable, and even a failed run can rule that out. */
  async #stillNeeds(cell: vscode.NotebookCell, failed: Node): Promise<boolean> {
    const target = (await this.session.analyze()).find((node) => node.cell === cell);
    return [...target?.needs ?? []].some(({ key }) => key === failed.key);
  }

  async #runOnTop(cell: vscode.NotebookCell, token: vscode.CancellationToken): Promise<boolean | undefined> {
    const { session } = this;
    const graph = await session.analyze();
    const target = graph.find((node) => node.cell === cell);
    if (!target) return undefined;
    const needed = graph.filter((node) => target.needs.has(node));
    const skipped = needed.filter(({ key }) => positionOf(session.stack, key) < 0);
    const chosen = await chooseFrom(needed.filter((node) => skipped.includes(node) || isOutdated(session.stack, node)));
    for (const [index, node] of [...chosen ?? [], target].entries()) {
      if (!chosen || token.isCancellationRequested) return undefined;
      const ok = await this.#execute(asRunOn(session.stack, node), cell, token, { toGo: chosen.length - index, isPlanned: false });
      if (!ok) return node === target ? false : this.#blame(node, target, token);
    }
    // The reader has decided to skip the others, and isn't asked again.
    session.stack.push(...skipped.map((node) => ({ node, mutated: [], failed: true, unsupported: false })));
    return true;
  }

  /** @param target The cell that the reader asked for. A redraw has none. */
  async #execute(
    node: Node, target: vscode.NotebookCell | undefined, token: vscode.CancellationToken, step: Step,
  ): Promise<boolean> {
    const { toGo, isPlanned, isUnasked } = step;
    const { engine, stack, dependencies } = this.session;
    // An output that the reader didn't ask for could answer a prediction, so it only replaces an earlier one.
    const isShown = !isUnasked && (!isPlanned || node.cell === target || node.cell.outputs.length > 0);
    const number = ++this.#count;
    const run = { number, cell: node.cell, outputs: new CellOutputs(node.key), isShown };
    this.#runs.set(node.cell, run);
    const known = isPlanned ? dependencies.mutationsOf(node) : [];
    const watch = known ? [] : [...node.touches].map(({ key }) => positionOf(stack, key));
    const keep = isPlanned ? stack.length : -1;
    const request = { run: number, cell: node.cell.index + 1, code: node.code, keep, usings: node.usings, watch };
    const status = toGo > 0 ? vscode.window.setStatusBarMessage(`$(sync~spin) Running the cells that this one needs (${toGo} to go)`) : undefined;
    let finish = run.isShown ? this.#begin(node, number, target) : undefined;
    let ok: boolean | undefined;
    this.#watched = isShown ? node.cell : undefined;
    dependencies.redraws.recordStart(node);
    try {
      const result = await engine.run(request, token);
      const mutated = known ?? result.mutated.map((position) => stack[position]!.node.key);
      ok = result.ok;
      stack.push({ node, mutated, failed: !ok, unsupported: false, controls: run.outputs.controls });
      if (ok) dependencies.redraws.recordSuccess(node);
      // A cell that failed may have stopped short of a change that others rely on, unless it never made one.
      const isConclusive = ok || (!token.isCancellationRequested && dependencies.wasPublishedWithoutMutations(node));
      if (isConclusive && isPlanned) dependencies.recordMutations(node, mutated);
      if (!ok && !run.isShown && !isUnasked && !token.isCancellationRequested) {
        run.isShown = true;
        finish = this.#begin(node, number, target);
        this.#show(run);
      }
      // The editor may scroll to the result of a request or a redraw next.
      if (node.cell === target || target === undefined) await run.outputs.applied;
      return ok;
    } finally {
      this.#watched = undefined;
      showActivity(node.cell, null);
      status?.dispose();
      finish?.(ok);
    }
  }

  /** Clears a cell's outputs for a run, and returns a function that ends it. */
  #begin(
    { cell, ...node }: Node, number: number, target: vscode.NotebookCell | undefined,
  ): (ok: boolean | undefined) => void {
    const execution = this.#executions.get(cell) ?? this.controller.createNotebookCellExecution(cell);
    if (cell !== target) {
      this.#executions.set(cell, execution);
      if (this.#waiting.includes(cell)) this.#waiting.splice(this.#waiting.indexOf(cell), 1);
      execution.start(Date.now());
    }
    execution.executionOrder = number;
    void execution.clearOutput();
    this.session.dependencies.recordOutput(node);
    return (ok) => {
      if (cell === target) return;
      this.#executions.delete(cell);
      this.#end(execution, ok);
    };
  }

  async #blame(failed: Node, target: Node, token: vscode.CancellationToken): Promise<false | undefined> {
    if (token.isCancellationRequested) return undefined;
    const message = `This cell needs one above it, which failed. That cell starts with: ${failed.code.split("\n")[0]}`;
    await this.#executions.get(target.cell)!.replaceOutput(errorOutput("DependencyError", message));
    // The error is this cell's result now, and goes out of date once the cell above is fixed.
    this.session.dependencies.recordOutput(target);
    return false;
  }

  #receive(messages: OutputMessage[]): void {
    const changed = new Set<Run>();
    for (const message of messages) {
      const { displayId, isUpdate } = message;
      const run = [...this.#runs.values()].find(({ number, outputs }) => isUpdate ? outputs.has(displayId!) : number === message.run);
      if (!run) continue;
      const output = explainEarlierVersion(message.output, run.cell.notebook, this.session.original);
      run.outputs.add({ ...message, output: explainMissingSetup(output, run.cell) });
      changed.add(run);
    }
    for (const run of changed) this.#show(run);
  }

  // Outputs can change only during an execution, so one from a cell that has ended gets an execution of its own.
  #show(run: Run): void {
    if (!run.isShown || run.cell.index < 0 || this.#waiting.includes(run.cell)) return;
    const current = this.#executions.get(run.cell);
    if (current) return run.outputs.show(current);
    const { executionOrder, success, timing } = run.cell.executionSummary ?? {};
    const late = this.controller.createNotebookCellExecution(run.cell);
    late.executionOrder = executionOrder;
    late.start(timing?.startTime);
    run.outputs.show(late);
    late.end(success, timing?.endTime);
  }
}

/** Asks whether the cells that are skipped or outdated should run first. Returns undefined to run nothing at all. */
async function chooseFrom(missing: Node[]): Promise<Node[] | undefined> {
  const setup = missing.filter(({ code }) => ONLY_IMPORTS.test(code));
  const count = missing.length - setup.length;
  if (count === 0) return setup;
  const [all, none] = ["Run Them First", "Run Only This Cell"];
  const cells = count === 1 ? "a cell above it that has changed or hasn't" : `${count} cells above it that have changed or haven't`;
  const message = `This cell may need ${cells} run.`;
  const choice = await vscode.window.showInformationMessage(message, { modal: true }, all, none);
  return choice === all ? missing : choice === none ? setup : undefined;
}
