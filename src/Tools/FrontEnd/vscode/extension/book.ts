// Opens the book, an episode or the presenter view, which `serve` or `publish` provides from a terminal.
import { once } from "node:events";
import { existsSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { basename, dirname } from "node:path";
import { setTimeout } from "node:timers/promises";
import * as vscode from "vscode";
import { metadataOf } from "./cells";
import { courseOf, fileOf, originalOf, programsOf } from "./workspace";

const ADDRESS = "http://localhost:5050";
const TERMINAL = "The book";
const LESSON_TERMINAL = "The lesson";

/** Takes the path of a notebook that has an episode. */
export const PLAY_COMMAND = "fundamentals.play";

export function addBookCommands(context: vscode.ExtensionContext): vscode.Disposable {
  return vscode.Disposable.from(
    vscode.commands.registerCommand("fundamentals.book", () => openBook(context, "")),
    vscode.commands.registerCommand(PLAY_COMMAND, (path: string) => isInCourse(context, path)
      ? openBook(context, `${pageOf(path)}?play`)
      : openLesson(context, fileOf(path).fsPath, "?play")),
    vscode.commands.registerCommand("fundamentals.present", () => present(context)),
  );
}

const pageOf = (notebook: string): string => `${basename(notebook, ".ipynb")}.html`;

const isInCourse = (context: vscode.ExtensionContext, path: string): boolean =>
  courseOf(context).notebooks.some((original) => original.path === path);

async function present(context: vscode.ExtensionContext): Promise<void> {
  const notebook = vscode.window.activeNotebookEditor?.notebook;
  if (notebook && metadataOf(notebook).lesson) {
    if (notebook.isDirty) await notebook.save();
    return openLesson(context, notebook.uri.fsPath, "?present");
  }
  const { route, tour } = courseOf(context);
  const path = notebook && originalOf(context, notebook)?.path;
  const isChapter = [tour, ...route].some((entry) => entry.path === path) && !path?.includes("/");
  if (path && isChapter) return openBook(context, `${pageOf(path)}?present`);
  const message = "Only a chapter, the tour or a lesson has slides. Open one, and choose Present This Chapter again.";
  if (await vscode.window.showInformationMessage(message, "Present the Tour")) {
    await openBook(context, `${pageOf(tour.path!)}?present`);
  }
}

async function openBook(context: vscode.ExtensionContext, page: string): Promise<void> {
  if (!await isServed(ADDRESS)) {
    if (!canServe(context)) return;
    // In the workspace, it would serve the learner's notebooks, which lack most outputs.
    const terminal = terminalNamed(TERMINAL) ?? start(context, TERMINAL, ["serve"]);
    if (!await waitFor(terminal, ADDRESS, "fundamentals serve")) return;
  }
  await openPage(`${ADDRESS}/${page}`);
}

/** Publishes it afresh each time, because its author may have changed it. */
async function openLesson(context: vscode.ExtensionContext, lesson: string, query: string): Promise<void> {
  if (!canServe(context)) return;
  terminalNamed(LESSON_TERMINAL)?.dispose();
  const port = await findFreePort();
  const address = `http://localhost:${port}`;
  const terminal = start(context, LESSON_TERMINAL, ["publish", lesson, "--port", String(port)]);
  const command = `fundamentals publish "${vscode.workspace.asRelativePath(lesson)}"`;
  if (await waitFor(terminal, address, command)) await openPage(`${address}/${pageOf(lesson)}${query}`);
}

// In a remote window, this forwards the port and translates the address.
const openPage = (address: string): Thenable<boolean> => vscode.env.openExternal(vscode.Uri.parse(address));

function canServe(context: vscode.ExtensionContext): boolean {
  // The view's buttons are disabled until then, but its rows can't be.
  if (!vscode.workspace.isTrusted) {
    void vscode.window.showInformationMessage("Trust this folder first, because the book's server has to run.");
    return false;
  }
  if (!existsSync(programsOf(context).tool)) {
    void vscode.window.showErrorMessage("The course's folder has moved. Go to its new place, and run the first command in its README again.");
    return false;
  }
  return true;
}

const terminalNamed = (title: string): vscode.Terminal | undefined =>
  vscode.window.terminals.find(({ name, exitStatus }) => name === title && !exitStatus);

function start(context: vscode.ExtensionContext, name: string, command: string[]): vscode.Terminal {
  const { dotnet, tool } = programsOf(context);
  return vscode.window.createTerminal(
    { name, shellPath: dotnet, shellArgs: [tool, ...command], cwd: dirname(tool), isTransient: true });
}

async function waitFor(terminal: vscode.Terminal, address: string, command: string): Promise<boolean> {
  terminal.show(true);
  while (!await isServed(address)) {
    if (terminal.exitStatus) {
      const message = `The book's server has stopped. To see why, run \`${command}\` in this window's terminal.`;
      const wasReplaced = terminal.exitStatus.reason === vscode.TerminalExitReason.Extension;
      if (!wasReplaced) void vscode.window.showErrorMessage(message);
      return false;
    }
    await setTimeout(500);
  }
  return true;
}

async function findFreePort(): Promise<number> {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), "close");
  return port;
}

const isServed = (address: string): Promise<boolean> =>
  fetch(`${address}/assets/book.css`, { signal: AbortSignal.timeout(2000) }).then(({ ok }) => ok, () => false);
