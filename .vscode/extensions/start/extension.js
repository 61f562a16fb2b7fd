// Generated from src/Tools/FrontEnd/vscode/starter/main by `npm run build`.

"use strict";
var __create = Object.create;
var __defProp = Object.defineProperty;
var __getOwnPropDesc = Object.getOwnPropertyDescriptor;
var __getOwnPropNames = Object.getOwnPropertyNames;
var __getProtoOf = Object.getPrototypeOf;
var __hasOwnProp = Object.prototype.hasOwnProperty;
var __export = (target, all) => {
  for (var name in all)
    __defProp(target, name, { get: all[name], enumerable: true });
};
var __copyProps = (to, from, except, desc) => {
  if (from && typeof from === "object" || typeof from === "function") {
    for (let key of __getOwnPropNames(from))
      if (!__hasOwnProp.call(to, key) && key !== except)
        __defProp(to, key, { get: () => from[key], enumerable: !(desc = __getOwnPropDesc(from, key)) || desc.enumerable });
  }
  return to;
};
var __toESM = (mod, isNodeMode, target) => (target = mod != null ? __create(__getProtoOf(mod)) : {}, __copyProps(
  // If the importer is in node compatibility mode or this is not an ESM
  // file that has been converted to a CommonJS file using a Babel-
  // compatible transform (i.e. "__esModule" has not been set), then set
  // "default" to the CommonJS "module.exports" for node compatibility.
  isNodeMode || !mod || !mod.__esModule ? __defProp(target, "default", { value: mod, enumerable: true }) : target,
  mod
));
var __toCommonJS = (mod) => __copyProps(__defProp({}, "__esModule", { value: true }), mod);

// vscode/starter/main.ts
var main_exports = {};
__export(main_exports, {
  activate: () => activate
});
module.exports = __toCommonJS(main_exports);
var import_node_path4 = require("node:path");
var import_promises = require("node:timers/promises");
var vscode2 = __toESM(require("vscode"), 1);

// vscode/handover.ts
var import_node_fs = require("node:fs");
var import_node_path = require("node:path");
var EDITOR_FOLDER = (0, import_node_path.join)(".fundamentals", "editor");
var WORKSPACE_FOLDER = "my-course";
var REQUEST_FILE = (0, import_node_path.join)(EDITOR_FOLDER, "open-next.v1.txt");
var isWorkspace = (folder) => (0, import_node_fs.existsSync)((0, import_node_path.join)(folder, ".fundamentals", "workspace.json"));
function copyIn(clone) {
  const usual = (0, import_node_path.join)(clone, WORKSPACE_FOLDER);
  return [usual, (0, import_node_path.join)(usual, WORKSPACE_FOLDER)].find(isWorkspace) ?? usual;
}
function pathWithin(folder, file) {
  const path = (0, import_node_path.relative)(folder, file);
  const isOutside = (0, import_node_path.isAbsolute)(path) || path.split(import_node_path.sep)[0] === "..";
  return isOutside ? void 0 : path;
}
function requestNotebook(workspace2, path) {
  (0, import_node_fs.writeFileSync)((0, import_node_path.join)(workspace2, REQUEST_FILE), path);
}

// vscode/starter/starting.ts
var import_node_fs3 = require("node:fs");
var import_node_path3 = require("node:path");
var vscode = __toESM(require("vscode"), 1);

// vscode/starter/building.ts
var import_node_child_process = require("node:child_process");
var import_node_readline = require("node:readline");
var COMPILE = ["build", "src/Fundamentals.Cli", "-c", "Release", "-nologo", "-tl:off"];
var WRITE_COPY = ["artifacts/bin/Fundamentals.Cli/Fundamentals.Cli.dll", "init", WORKSPACE_FOLDER];
var DOWNLOAD_ERROR = /\bNU(1101|1102|1301)\b/;
var MissingSdkError = class extends Error {
  constructor() {
    super("The course needs the .NET 11 SDK, which wasn't found. Install it, then choose Try Again. If it's in a folder of your own, add that folder to the PATH, quit VS Code and start it again.");
  }
};
async function buildCourse(build) {
  const dotnet = await chooseProgram(build);
  build.report("Downloading packages and compiling. The first time, this takes a minute or two.");
  const compilation = await run(dotnet, COMPILE, build);
  if (!compilation.hasSucceeded) throw new Error(explainFailure(compilation.lines));
  build.report(`Writing your copy to ${WORKSPACE_FOLDER}.`);
  const copy = await run(dotnet, WRITE_COPY, build);
  if (!copy.hasSucceeded) throw new Error(explainFailure(copy.lines));
}
async function chooseProgram(build) {
  for (const program of build.programs) {
    const { hasSucceeded } = await run(program, ["--version"], build);
    if (hasSucceeded) return program;
  }
  throw new MissingSdkError();
}
function explainFailure(lines) {
  if (lines.some((line) => DOWNLOAD_ERROR.test(line))) {
    return "The course's packages couldn't be downloaded. Check that you can reach nuget.org or your company's mirror, then try again.";
  }
  const firstError = lines.find((line) => /\berror\b/.test(line)) ?? lines.findLast((line) => line.trim());
  const cause = firstError?.replace(/\[[^[]*proj\]$/, "").trim() ?? "dotnet stopped without a message.";
  return `The course couldn't be set up. Choose Show Log for the details, fix the problem and try again. ${cause}`;
}
function stepOf(line) {
  const project = /^\s+(Fundamentals\S*) -> /.exec(line)?.[1];
  if (project) return `Compiled ${project}. The first build takes a minute or two.`;
  return /^Building the /.test(line) ? line : void 0;
}
async function run(dotnet, args, build) {
  const { root, signal, log, report } = build;
  log(`> ${dotnet} ${args.join(" ")}`);
  const lines = [];
  const child = (0, import_node_child_process.spawn)(dotnet, args, { cwd: root, signal, stdio: ["ignore", "pipe", "pipe"], windowsHide: true });
  for (const input of [child.stdout, child.stderr]) {
    (0, import_node_readline.createInterface)({ input }).on("line", (line) => {
      lines.push(line);
      log(line);
      const step = stepOf(line);
      if (step) report(step);
    });
  }
  const hasSucceeded = await new Promise((resolve) => {
    child.on("close", (code) => resolve(code === 0));
    child.on("error", (error) => {
      log(error.message);
      resolve(false);
    });
  });
  signal.throwIfAborted();
  return { hasSucceeded, lines };
}

// vscode/starter/sdk.ts
var import_node_fs2 = require("node:fs");
var import_node_os = require("node:os");
var import_node_path2 = require("node:path");
var UNIX_FOLDERS = [
  // Microsoft's installer for macOS, and then Homebrew on Apple silicon and on Intel.
  "/usr/local/share/dotnet",
  "/opt/homebrew/bin",
  "/usr/local/bin",
  // Linux packages.
  "/usr/lib/dotnet",
  "/usr/share/dotnet"
];
function findDotnetPrograms(variables = process.env) {
  const isWindows = process.platform === "win32";
  const { DOTNET_ROOT, ProgramFiles, LOCALAPPDATA } = variables;
  const windowsFolders = [
    ProgramFiles && (0, import_node_path2.join)(ProgramFiles, "dotnet"),
    LOCALAPPDATA && (0, import_node_path2.join)(LOCALAPPDATA, "Microsoft", "dotnet")
  ];
  const folders = [DOTNET_ROOT, ...isWindows ? windowsFolders : UNIX_FOLDERS, (0, import_node_path2.join)((0, import_node_os.homedir)(), ".dotnet")];
  const programs = folders.flatMap((folder) => folder ? [(0, import_node_path2.join)(folder, isWindows ? "dotnet.exe" : "dotnet")] : []);
  return ["dotnet", ...programs.filter(import_node_fs2.existsSync)];
}

// vscode/starter/starting.ts
var COURSE_EXTENSION = "fundamentals.course";
var SDK_PAGE = "https://dotnet.microsoft.com/download/dotnet/11.0";
var GET_SDK = "Get the SDK";
var TRY_AGAIN = "Try Again";
var SHOW_LOG = "Show Log";
var Starter = class {
  #root;
  #log = vscode.window.createOutputChannel("Start the course");
  #build;
  #notebook;
  constructor(root) {
    this.#root = root;
  }
  /** Takes a notebook's path within the workspace. A call during a build only changes the notebook that it opens. */
  async start(notebook) {
    this.#notebook = notebook;
    if (this.#build) return;
    const build = new AbortController();
    this.#build = build;
    try {
      await this.#prepare(build);
      const workspace2 = copyIn(this.#root);
      if (this.#notebook) requestNotebook(workspace2, this.#notebook);
      const folder = vscode.Uri.file(workspace2);
      await vscode.commands.executeCommand("vscode.openFolder", folder, { forceReuseWindow: true });
    } catch (error) {
      if (!build.signal.aborted) void this.#explain(error);
    } finally {
      this.#build = void 0;
    }
  }
  dispose() {
    this.#build?.abort();
    this.#log.dispose();
  }
  async #prepare(build) {
    const options = { location: vscode.ProgressLocation.Notification, title: "Starting the course", cancellable: true };
    await vscode.window.withProgress(options, async (progress, cancellation) => {
      cancellation.onCancellationRequested(() => build.abort());
      const report = (message) => progress.report({ message });
      this.#log.clear();
      const log = (line) => this.#log.appendLine(line);
      await buildCourse({ root: this.#root, programs: findDotnetPrograms(), signal: build.signal, report, log });
      report("Installing the course's extension.");
      await installExtension((0, import_node_path3.join)(copyIn(this.#root), EDITOR_FOLDER));
      build.signal.throwIfAborted();
    });
  }
  async #explain(error) {
    this.#log.appendLine(error.message);
    const lacksSdk = error instanceof MissingSdkError;
    const message = lacksSdk ? error.message + whereToInstall() : error.message;
    const remedies = lacksSdk ? [GET_SDK, TRY_AGAIN] : [TRY_AGAIN];
    for (let choice; choice = await vscode.window.showErrorMessage(message, ...remedies, SHOW_LOG); ) {
      if (choice === TRY_AGAIN) return this.start(this.#notebook);
      if (choice === GET_SDK) void vscode.env.openExternal(vscode.Uri.parse(SDK_PAGE));
      if (choice === SHOW_LOG) this.#log.show();
    }
  }
};
function whereToInstall() {
  const { remoteName } = vscode.env;
  return remoteName ? ` This window is connected to a remote (${remoteName}), so the SDK belongs there.` : "";
}
async function installExtension(folder) {
  const installed = vscode.extensions.getExtension(COURSE_EXTENSION)?.packageJSON;
  const versionFile = (0, import_node_path3.join)(folder, "version.txt");
  if ((0, import_node_fs3.existsSync)(versionFile) && (0, import_node_fs3.readFileSync)(versionFile, "utf8") === installed?.version) return;
  const file = vscode.Uri.file((0, import_node_path3.join)(folder, "course.vsix"));
  try {
    await vscode.commands.executeCommand("workbench.extensions.installExtension", file);
  } catch (cause) {
    const advice = "If it doesn't allow extensions from files, use the book instead, as the README describes.";
    throw new Error(`VS Code didn't install the course's extension. ${advice} ${String(cause)}`, { cause });
  }
}

// vscode/starter/main.ts
var NOTEBOOK_TYPE = "jupyter-notebook";
var KERNEL = "start";
var NAME = "Start the course";
var FIRST_MINOR_THAT_KEEPS_A_CHOICE = 100;
var OTHER_KERNELS_LIMIT_MS = 5e3;
function activate(context) {
  const root = (0, import_node_path4.join)(context.extensionPath, "..", "..", "..");
  const starter = new Starter(root);
  const inClone = ({ uri }) => uri.scheme === "file" ? pathWithin((0, import_node_path4.join)(root, "notebooks"), uri.fsPath) : void 0;
  const inCopy = ({ uri }) => uri.scheme === "file" ? pathWithin(copyIn(root), uri.fsPath) : void 0;
  const start = (notebook) => void starter.start(notebook && (inClone(notebook) ?? inCopy(notebook)));
  const controller = vscode2.notebooks.createNotebookController(KERNEL, NOTEBOOK_TYPE, NAME);
  controller.executeHandler = (_, notebook) => start(notebook);
  controller.description = "Builds the course and opens your own copy";
  const needsStarter = (notebook) => {
    const lacksExtension = vscode2.extensions.getExtension(COURSE_EXTENSION) === void 0;
    return inClone(notebook) !== void 0 || lacksExtension && inCopy(notebook) !== void 0;
  };
  const offerKernel = async (editor) => {
    if (!editor || !needsStarter(editor.notebook)) return;
    controller.updateNotebookAffinity(editor.notebook, vscode2.NotebookControllerAffinity.Preferred);
    await selectUnlessChosen(context, editor);
  };
  context.subscriptions.push(
    starter,
    controller,
    vscode2.commands.registerCommand("fundamentals.start", () => start(vscode2.window.activeNotebookEditor?.notebook)),
    vscode2.window.onDidChangeActiveNotebookEditor(offerKernel),
    // An editor becomes active before it has cells, and until then it can't select a kernel.
    vscode2.window.onDidChangeNotebookEditorVisibleRanges(({ notebookEditor }) => offerKernel(notebookEditor))
  );
  void offerKernel(vscode2.window.activeNotebookEditor);
  void greetOnce(context, () => start(lastNotebook()));
}
var offered = /* @__PURE__ */ new WeakSet();
async function selectUnlessChosen(context, editor) {
  const [major = 0, minor = 0] = vscode2.version.split(".").map(Number);
  if (major === 1 && minor < FIRST_MINOR_THAT_KEEPS_A_CHOICE) return;
  const key = `offered ${editor.notebook.uri.toString()}`;
  const hasCells = editor.visibleRanges.some((range) => !range.isEmpty);
  if (!hasCells || offered.has(editor) || context.workspaceState.get(key)) return;
  offered.add(editor);
  await otherKernelsStarted(context);
  if (editor !== vscode2.window.activeNotebookEditor) return void offered.delete(editor);
  const choice = { id: KERNEL, extension: context.extension.id, skipIfAlreadySelected: true };
  await vscode2.commands.executeCommand("notebook.selectKernel", choice);
  await context.workspaceState.update(key, true);
}
async function otherKernelsStarted(context) {
  const others = vscode2.extensions.all.filter(({ id, packageJSON }) => {
    const { activationEvents = [] } = packageJSON;
    return id !== context.extension.id && activationEvents.includes(`onNotebook:${NOTEBOOK_TYPE}`);
  });
  const started = Promise.allSettled(others.map((extension) => extension.activate()));
  await Promise.race([started, (0, import_promises.setTimeout)(OTHER_KERNELS_LIMIT_MS)]);
}
var lastNotebook = () => vscode2.window.activeNotebookEditor?.notebook ?? vscode2.workspace.notebookDocuments.at(-1);
async function greetOnce(context, start) {
  if (context.workspaceState.get("greeted")) return;
  await context.workspaceState.update("greeted", true);
  const message = "Press Run in any notebook to build the course and open your own copy, or start here.";
  if (await vscode2.window.showInformationMessage(message, NAME)) start();
}
// Annotate the CommonJS export names for ESM import in node:
0 && (module.exports = {
  activate
});
