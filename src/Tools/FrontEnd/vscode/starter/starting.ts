// Takes the reader from the clone to their own copy of the course.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as vscode from "vscode";
import { copyIn, EDITOR_FOLDER, requestNotebook } from "../handover";
import { buildCourse, MissingSdkError } from "./building";
import { findDotnetPrograms } from "./sdk";

export const COURSE_EXTENSION = "fundamentals.course";

const SDK_PAGE = "https://dotnet.microsoft.com/download/dotnet/11.0";
const GET_SDK = "Get the SDK";
const TRY_AGAIN = "Try Again";
const SHOW_LOG = "Show Log";

export class Starter implements vscode.Disposable {
  readonly #root: string;
  readonly #log = vscode.window.createOutputChannel("Start the course");
  #build: AbortController | undefined;
  #notebook: string | undefined;

  constructor(root: string) {
    this.#root = root;
  }

  /** Takes a notebook's path within the workspace. A call during a build only changes the notebook that it opens. */
  async start(notebook?: string): Promise<void> {
    this.#notebook = notebook;
    if (this.#build) return;
    const build = new AbortController();
    this.#build = build;
    try {
      await this.#prepare(build);
      const workspace = copyIn(this.#root);
      if (this.#notebook) requestNotebook(workspace, this.#notebook);
      const folder = vscode.Uri.file(workspace);
      await vscode.commands.executeCommand("vscode.openFolder", folder, { forceReuseWindow: true });
    } catch (error) {
      if (!build.signal.aborted) void this.#explain(error as Error);
    } finally {
      this.#build = undefined;
    }
  }

  dispose(): void {
    this.#build?.abort();
    this.#log.dispose();
  }

  async #prepare(build: AbortController): Promise<void> {
    const options = { location: vscode.ProgressLocation.Notification, title: "Starting the course", cancellable: true };
    await vscode.window.withProgress(options, async (progress, cancellation) => {
      cancellation.onCancellationRequested(() => build.abort());
      const report = (message: string): void => progress.report({ message });
      this.#log.clear();
      const log = (line: string): void => this.#log.appendLine(line);
      await buildCourse({ root: this.#root, programs: findDotnetPrograms(), signal: build.signal, report, log });
      report("Installing the course's extension.");
      await installExtension(join(copyIn(this.#root), EDITOR_FOLDER));
      build.signal.throwIfAborted();
    });
  }

  async #explain(error: Error): Promise<void> {
    this.#log.appendLine(error.message);
    const lacksSdk = error instanceof MissingSdkError;
    const message = lacksSdk ? error.message + whereToInstall() : error.message;
    const remedies = lacksSdk ? [GET_SDK, TRY_AGAIN] : [TRY_AGAIN];
    // Any button closes the notification, so it comes back until the reader tries again or dismisses it.
    for (let choice; (choice = await vscode.window.showErrorMessage(message, ...remedies, SHOW_LOG));) {
      if (choice === TRY_AGAIN) return this.start(this.#notebook);
      if (choice === GET_SDK) void vscode.env.openExternal(vscode.Uri.parse(SDK_PAGE));
      if (choice === SHOW_LOG) this.#log.show();
    }
  }
}

function whereToInstall(): string {
  const { remoteName } = vscode.env;
  return remoteName ? ` This window is connected to a remote (${remoteName}), so the SDK belongs there.` : "";
}

async function installExtension(folder: string): Promise<void> {
  const installed = vscode.extensions.getExtension(COURSE_EXTENSION)?.packageJSON as { version: string } | undefined;
  const versionFile = join(folder, "version.txt");
  if (existsSync(versionFile) && readFileSync(versionFile, "utf8") === installed?.version) return;
  const file = vscode.Uri.file(join(folder, "course.vsix"));
  try {
    await vscode.commands.executeCommand("workbench.extensions.installExtension", file);
  } catch (cause) {
    const advice = "If it doesn't allow extensions from files, use the book instead, as the README describes.";
    throw new Error(`VS Code didn't install the course's extension. ${advice} ${String(cause)}`, { cause });
  }
}
