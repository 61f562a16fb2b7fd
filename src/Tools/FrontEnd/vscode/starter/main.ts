// The starter, which VS Code offers to install from the clone's .vscode/extensions. See ../README.md.
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import * as vscode from "vscode";
import { copyIn, pathWithin } from "../handover";
import { COURSE_EXTENSION, Starter } from "./starting";

const NOTEBOOK_TYPE = "jupyter-notebook";
const KERNEL = "start";
const NAME = "Start the course";

/** Before VS Code 1.100, selecting a kernel always replaces the one that is selected. */
const FIRST_MINOR_THAT_KEEPS_A_CHOICE = 100;

/** Polyglot Notebooks downloads its tool while it starts, which can take minutes or never end. */
const OTHER_KERNELS_LIMIT_MS = 5000;

export function activate(context: vscode.ExtensionContext): void {
  const root = join(context.extensionPath, "..", "..", "..");
  const starter = new Starter(root);
  const inClone = ({ uri }: vscode.NotebookDocument): string | undefined =>
    uri.scheme === "file" ? pathWithin(join(root, "notebooks"), uri.fsPath) : undefined;
  const inCopy = ({ uri }: vscode.NotebookDocument): string | undefined =>
    uri.scheme === "file" ? pathWithin(copyIn(root), uri.fsPath) : undefined;
  const start = (notebook: vscode.NotebookDocument | undefined): void =>
    void starter.start(notebook && (inClone(notebook) ?? inCopy(notebook)));

  const controller = vscode.notebooks.createNotebookController(KERNEL, NOTEBOOK_TYPE, NAME);
  controller.executeHandler = (_, notebook) => start(notebook);
  controller.description = "Builds the course and opens your own copy";

  const needsStarter = (notebook: vscode.NotebookDocument): boolean => {
    const lacksExtension = vscode.extensions.getExtension(COURSE_EXTENSION) === undefined;
    return inClone(notebook) !== undefined || (lacksExtension && inCopy(notebook) !== undefined);
  };
  const offerKernel = async (editor: vscode.NotebookEditor | undefined): Promise<void> => {
    if (!editor || !needsStarter(editor.notebook)) return;
    controller.updateNotebookAffinity(editor.notebook, vscode.NotebookControllerAffinity.Preferred);
    await selectUnlessChosen(context, editor);
  };
  context.subscriptions.push(
    starter,
    controller,
    vscode.commands.registerCommand("fundamentals.start", () => start(vscode.window.activeNotebookEditor?.notebook)),
    vscode.window.onDidChangeActiveNotebookEditor(offerKernel),
    // An editor becomes active before it has cells, and until then it can't select a kernel.
    vscode.window.onDidChangeNotebookEditorVisibleRanges(({ notebookEditor }) => offerKernel(notebookEditor)),
  );
  void offerKernel(vscode.window.activeNotebookEditor);
  void greetOnce(context, () => start(lastNotebook()));
}

const offered = new WeakSet<vscode.NotebookEditor>();

// With a second kernel installed, such as Jupyter's or Polyglot's, Run would otherwise ask which one to use.
async function selectUnlessChosen(context: vscode.ExtensionContext, editor: vscode.NotebookEditor): Promise<void> {
  const [major = 0, minor = 0] = vscode.version.split(".").map(Number);
  if (major === 1 && minor < FIRST_MINOR_THAT_KEEPS_A_CHOICE) return;
  const key = `offered ${editor.notebook.uri.toString()}`;
  const hasCells = editor.visibleRanges.some((range) => !range.isEmpty);
  if (!hasCells || offered.has(editor) || context.workspaceState.get(key)) return;
  offered.add(editor);
  await otherKernelsStarted(context);
  if (editor !== vscode.window.activeNotebookEditor) return void offered.delete(editor);
  const choice = { id: KERNEL, extension: context.extension.id, skipIfAlreadySelected: true };
  await vscode.commands.executeCommand("notebook.selectKernel", choice);
  await context.workspaceState.update(key, true);
}

/** A kernel that was chosen earlier counts as selected only once its extension, which is starting too, has added it. */
async function otherKernelsStarted(context: vscode.ExtensionContext): Promise<void> {
  const others = vscode.extensions.all.filter(({ id, packageJSON }) => {
    const { activationEvents = [] } = packageJSON as { activationEvents?: string[] };
    return id !== context.extension.id && activationEvents.includes(`onNotebook:${NOTEBOOK_TYPE}`);
  });
  const started = Promise.allSettled(others.map((extension): Thenable<unknown> => extension.activate()));
  await Promise.race([started, setTimeout(OTHER_KERNELS_LIMIT_MS)]);
}

const lastNotebook = (): vscode.NotebookDocument | undefined =>
  vscode.window.activeNotebookEditor?.notebook ?? vscode.workspace.notebookDocuments.at(-1);

// Installing an extension opens its page, which covers the notebook and its Run button.
async function greetOnce(context: vscode.ExtensionContext, start: () => void): Promise<void> {
  if (context.workspaceState.get("greeted")) return;
  await context.workspaceState.update("greeted", true);
  const message = "Press Run in any notebook to build the course and open your own copy, or start here.";
  if (await vscode.window.showInformationMessage(message, NAME)) start();
}
