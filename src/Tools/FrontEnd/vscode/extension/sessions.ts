// Each open notebook's engine, which starts when the reader runs, edits or points at code, or else with warm-up.ts.
import * as vscode from "vscode";
import type { StackEntry } from "../../shared/stack";
import type { Original } from "../contract";
import { metadataOf } from "./cells";
import { Dependencies, type Node, type OpenedCell, type Remembered } from "./dependencies";
import { Engine, type EngineOptions } from "./engine";
import { cellsIn, sourceOf } from "./notebook-files";
import { type OutputMessage, warnsOfRunningCode } from "./outputs";
import { folderOf, originalOf, programsOf } from "./workspace";

export class Session {
  onOutputs: (outputs: OutputMessage[]) => void = () => {};
  onStatus: (text: string | null) => void = () => {};
  #engine: Engine | undefined;
  /** The engine, if it was started ahead of the reader and they haven't used it yet. */
  #spare: Engine | undefined;
  #stack: StackEntry[] = [];

  constructor(
    readonly notebook: vscode.NotebookDocument,
    /** The course's current version of the notebook, if it's one of the course's. */
    readonly original: Original | undefined,
    /** Only the course's simulations are safe to repeat. A lab or the reader's own notebook changes the real world. */
    readonly isRepeatable: boolean,
    readonly dependencies: Dependencies,
    private readonly options: Omit<EngineOptions, "onOutputs" | "onStatus">,
    readonly announceChange: () => void,
  ) {}

  /** Starts an engine if there is none, or the last one has ended. */
  get engine(): Engine {
    if (this.hasEngine) return this.#engine!;
    if (!vscode.workspace.isTrusted) throw new Error("No code runs until you trust this folder.");
    this.#stack = [];
    return this.#engine = new Engine({
      ...this.options,
      onOutputs: (outputs) => this.#receive(outputs),
      onStatus: (text) => this.onStatus(text),
    });
  }

  get hasEngine(): boolean {
    return this.#engine !== undefined && !this.#engine.ended;
  }

  startSpareEngine(): void {
    if (!this.hasEngine) this.#spare = this.engine;
  }

  /** Keeps the engine when the reader turns to another notebook. */
  claimEngine(): void {
    this.#spare = undefined;
  }

  stopSpareEngine(): void {
    this.#spare?.stop();
  }

  /** Mirrors the cells that the engine has run. */
  get stack(): StackEntry[] {
    return this.#engine?.ended ? [] : this.#stack;
  }

  async analyze(): Promise<Node[]> {
    const { engine } = this;
    const graph = await this.dependencies.analyze((code) => engine.query("analyze", { code }));
    this.announceChange();
    return graph;
  }

  stop(): void {
    this.#engine?.stop();
  }

  #receive(outputs: OutputMessage[]): void {
    this.onOutputs(outputs);
    if (outputs.some(warnsOfRunningCode)) void this.#offerRestart();
  }

  async #offerRestart(): Promise<void> {
    // The offer can outlive this engine, and must not stop the next one.
    const engine = this.#engine;
    const cost = this.isRepeatable ? "Your edits are safe." : "You'll keep your edits, but lose your variables.";
    const message = `The code that you interrupted is still running. Restart C# to stop it. ${cost}`;
    const choice = await vscode.window.showWarningMessage(message, "Restart");
    if (choice) engine?.stop();
  }
}

export class Sessions implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  /** Something happened that can make an output stale or current. */
  readonly onDidChange = this.#changed.event;
  readonly #sessions = new Map<vscode.NotebookDocument, Session>();
  readonly #listeners: vscode.Disposable;

  constructor(private readonly context: vscode.ExtensionContext) {
    this.#listeners = vscode.Disposable.from(
      vscode.workspace.onDidCloseNotebookDocument((notebook) => this.close(notebook)),
      vscode.workspace.onDidSaveNotebookDocument((notebook) => {
        const session = this.find(notebook);
        if (session) void context.workspaceState.update(storageKey(notebook), session.dependencies.remember());
      }),
      // VS Code keeps a document open for minutes after its last tab has closed.
      vscode.window.tabGroups.onDidChangeTabs(({ closed }) => {
        if (closed.length === 0) return;
        for (const session of this.#sessions.values()) if (!hasTab(session.notebook)) session.stop();
      }),
    );
  }

  /** Returns undefined unless the notebook has our kernel selected and the folder is trusted. */
  find(notebook: vscode.NotebookDocument | undefined): Session | undefined {
    return notebook && vscode.workspace.isTrusted ? this.#sessions.get(notebook) : undefined;
  }

  open(notebook: vscode.NotebookDocument): Session {
    const session = this.#sessions.get(notebook) ?? this.#create(notebook);
    this.#sessions.set(notebook, session);
    this.#changed.fire();
    return session;
  }

  close(notebook: vscode.NotebookDocument): void {
    this.find(notebook)?.stop();
    this.#sessions.delete(notebook);
    this.#changed.fire();
  }

  /** Starts afresh after the notebook's file went to `backup`, and `source` took its place. Marks follow their file. */
  async reset(notebook: vscode.NotebookDocument, source: vscode.Uri, backup: vscode.Uri): Promise<void> {
    const state = this.context.workspaceState;
    await state.update(storageKey({ uri: backup }), state.get(storageKey(notebook)));
    await state.update(storageKey(notebook), state.get(storageKey({ uri: source })));
    await state.update(storageKey({ uri: source }), undefined);
    if (!this.#sessions.has(notebook)) return;
    this.close(notebook);
    // The notebook can still have its old cells for a moment, and the new outputs would be taken for their results.
    this.#sessions.set(notebook, this.#create(notebook, codeCellsIn(source.fsPath)));
    this.#changed.fire();
  }

  dispose(): void {
    this.#listeners.dispose();
    for (const session of this.#sessions.values()) session.stop();
  }

  #create(notebook: vscode.NotebookDocument, opened?: OpenedCell[]): Session {
    const { context } = this;
    const original = originalOf(context, notebook);
    // Publishing records mutations only for simulations, and a lesson is one too.
    const { mutations, lesson } = metadataOf(notebook);
    const isRepeatable = original?.isRepeatable ?? (mutations ?? lesson) !== undefined;
    const remembered = context.workspaceState.get<Remembered>(storageKey(notebook));
    const dependencies = new Dependencies(notebook, original?.cells ?? [], remembered, opened);
    return new Session(notebook, original, isRepeatable, dependencies, {
      dotnet: programsOf(context).dotnet,
      kernel: context.asAbsolutePath("engine/Fundamentals.Kernel.dll"),
      folder: folderOf(notebook),
      cache: context.globalStorageUri.fsPath,
      readLine: async (prompt, password, token) =>
        await vscode.window.showInputBox({ prompt: prompt || "The cell asks for input", password, ignoreFocusOut: true }, token) ?? null,
    }, () => this.#changed.fire());
  }
}

const storageKey = ({ uri }: { uri: vscode.Uri }): string => `cells ${uri.toString()}`;

function codeCellsIn(file: string): OpenedCell[] {
  const cells = cellsIn(file).filter((cell) => cell.cell_type === "code");
  return cells.map((cell) => ({ key: cell.id, code: sourceOf(cell), hasRun: Boolean(cell.execution_count) }));
}

function hasTab(notebook: vscode.NotebookDocument): boolean {
  return vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs).some(({ input }) =>
    input instanceof vscode.TabInputNotebook && input.uri.toString() === notebook.uri.toString());
}
