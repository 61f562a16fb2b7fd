// Hosts one C# session and speaks the contract for it. The page stops a cell by terminating this worker.
import {
  CONTRACT_VERSION, EDITION_MISMATCH, scriptEdition,
  type EngineMessage, type MoveMessage, type PageMessage, type Queries, type QueryMessage, type RunMessage,
} from "../contract";
import { dotnet } from "./_framework/dotnet.js";
import { Documentation, downloadDocumentation, symbolsIn } from "./documentation";
import { downloadLibraries, responseOf } from "./libraries";
import { release } from "./memory";
import { startSqlite } from "./Sqlite/connections.js";

/** The exports of Engine.cs. */
interface Session {
  StartAsync(libraries: string[], name: string, progress: string | null): Promise<void>;
  RunAsync(run: number, name: string, code: string, keep: number, usings: string[], watch: number[]): Promise<boolean>;
  Move(control: string, names: string[], positions: string[]): string;
  Query(name: string, inputJson: string): string;
}

const documentation = new Documentation(downloadDocumentation);
let session: Promise<Session> | undefined;
let queue = Promise.resolve();
/** What the running cell has reported about itself. */
let report: { unsupported?: string; mutated: number[]; controls: string[] } = { mutated: [], controls: [] };

const send = (message: EngineMessage): void => self.postMessage(message);
const messageOf = (error: unknown): string => error instanceof Error ? error.message : String(error);
const fail = (error: unknown): void => send({ type: "failed", message: messageOf(error) });

const callbacks = {
  output: (run: number, html: string, id: string | null) => send({ type: "output", run, html, ...id && { id } }),
  update: (id: string, html: string) => send({ type: "update", id, html }),
  clear: () => send({ type: "clear" }),
  status: (text: string | null) => send({ type: "status", text }),
  progress: (text: string) => send({ type: "progress", text }),
  unsupported: (reason: string) => { report.unsupported = reason; },
  mutated: (position: number) => { report.mutated.push(position); },
  controls: (id: string) => { report.controls.push(id); },
};

async function start(progress: string | null): Promise<Session> {
  const files = await downloadLibraries((loaded, total) => send({ type: "loading", loaded, total }));
  // Larger jiterpreter limits, a larger GC nursery and withInterpreterPgo make no measurable difference.
  // A check spreads its time over thousands of methods, and compiling their traces costs more than it saves.
  const runtime = await dotnet
    .withRuntimeOptions(["--no-jiterpreter-traces-enabled"])
    .withModuleConfig({ onAbort: fail, onExit: (code) => fail(`The .NET runtime exited (${code}).`) })
    .withResourceLoader((_, name) => files.has(name) ? Promise.resolve(responseOf(name, files.get(name)!)) : null)
    .create();
  runtime.setModuleImports("sqlite", await startSqlite(files.get("sqlite3.wasm")!));
  runtime.setModuleImports("worker", callbacks);

  const { mainAssemblyName, resources } = runtime.getConfig();
  const exports = await runtime.getAssemblyExports(mainAssemblyName) as { Fundamentals: { Browser: { Engine: Session } } };
  const { Engine } = exports.Fundamentals.Browser;
  const libraries = [...resources.coreAssembly ?? [], ...resources.assembly].map(({ name }) => name);
  // Output IDs start with this name, so that they differ from those of an earlier session on the same page.
  await Engine.StartAsync(libraries, `live-${Date.now().toString(36)}`, progress);
  files.forEach(release);
  send({ type: "ready", version: CONTRACT_VERSION, edition: scriptEdition() });
  return Engine;
}

async function runCell(engine: Session, { run, name, code, keep, usings, watch }: RunMessage): Promise<void> {
  const started = performance.now();
  report = { mutated: [], controls: [] };
  const ok = await engine.RunAsync(run, name, code, keep ?? -1, usings ?? [], watch ?? []);
  send({ type: "done", run, ok, ...report, milliseconds: performance.now() - started });
}

function move(engine: Session, { id, control, positions }: MoveMessage): void {
  send({ type: "answer", id, output: engine.Move(control, Object.keys(positions), Object.values(positions)) });
}

async function answer(engine: Session, { id, name, input }: QueryMessage): Promise<void> {
  try {
    const output = JSON.parse(engine.Query(name, JSON.stringify(input))) as Queries[typeof name]["output"];
    await documentation.fillIn(symbolsIn(name, output));
    send({ type: "answer", id, output });
  } catch (error) {
    send({ type: "refused", id, message: messageOf(error) });
  }
}

async function handle(message: PageMessage): Promise<void> {
  // Checked here as well as in the page, to skip the download.
  if (message.type === "start" && message.edition !== scriptEdition()) throw new Error(EDITION_MISMATCH);
  const engine = await (session ??= start(message.type === "start" ? message.progress ?? null : null));
  if (message.type === "run") await runCell(engine, message);
  if (message.type === "move") move(engine, message);
  // Not awaited, so that a cell never waits for the documentation to download.
  if (message.type === "query") void answer(engine, message);
}

self.addEventListener("message", ({ data }: MessageEvent<PageMessage>) => {
  queue = queue.then(() => handle(data)).catch(fail);
});
