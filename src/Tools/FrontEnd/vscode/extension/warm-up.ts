// Runs the cells behind the next controls while the reader reads, so that the first click doesn't wait for C#.
import { existsSync, readFileSync } from "node:fs";
import * as vscode from "vscode";
import { codeCells } from "./cells";
import { Stopped } from "./engine";
import { onDidRead } from "./opening";
import { isPanel } from "./outputs";
import type { Runner } from "./runner";
import type { Session, Sessions } from "./sessions";
import { fileOf } from "./workspace";

/** Long enough for the notebook's pictures to be drawn, and for a reader who only passes through. */
const QUIET_MS = 1000;
const SETUP_FILE = "setup.csx";

export class WarmUp implements vscode.Disposable {
  /** The only session that may have an engine which the reader hasn't used. */
  #current: Session | undefined;
  /** The sessions whose engine couldn't start or has crashed. The reader's next run reports that. */
  readonly #broken = new WeakSet<Session>();
  #timer: NodeJS.Timeout | undefined;
  readonly #listeners: vscode.Disposable;

  constructor(
    private readonly context: vscode.ExtensionContext,
    private readonly sessions: Sessions,
    private readonly runnerOf: (session: Session) => Runner,
  ) {
    this.#listeners = onDidRead(() => this.schedule());
  }

  schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#prepareActiveEditor(), QUIET_MS);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#listeners.dispose();
  }

  async #prepareActiveEditor(): Promise<void> {
    const editor = vscode.window.activeNotebookEditor;
    const session = this.sessions.find(editor?.notebook);
    if (!editor || !session || this.#broken.has(session) || !this.#isInCourse(session)) return;
    if (session !== this.#current) this.#current?.stopSpareEngine();
    this.#current = session;
    session.startSpareEngine();
    try {
      for (const cell of upcomingCells(editor)) await this.runnerOf(session).prepare(cell);
    } catch (error) {
      if (!(error instanceof Stopped)) this.#broken.add(session);
    }
  }

  /** A notebook's metadata can claim any original, and its first cell imports whatever setup file is beside it. */
  #isInCourse({ notebook, original }: Session): boolean {
    if (!original?.isRepeatable || notebook.uri.fsPath !== fileOf(original.path).fsPath) return false;
    const setup = fileOf(SETUP_FILE).fsPath;
    const originalSetup = this.context.asAbsolutePath(`originals/${SETUP_FILE}`);
    return existsSync(setup) && readCode(setup) === readCode(originalSetup);
  }
}

const readCode = (path: string): string => readFileSync(path, "utf8").replaceAll("\r\n", "\n");

/** The first cell loads the libraries, which also serves a reader whose first click is a prediction or Run. */
function upcomingCells({ notebook, visibleRanges }: vscode.NotebookEditor): vscode.NotebookCell[] {
  const cells = codeCells(notebook);
  const top = visibleRanges[0]?.start ?? 0;
  const nextControls = cells.find(({ index, outputs }) => index >= top && outputs.some(isPanel));
  return [cells[0], nextControls].filter((cell) => cell !== undefined);
}
