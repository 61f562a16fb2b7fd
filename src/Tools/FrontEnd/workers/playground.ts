// Hosts the playground's simulator, which is PlaygroundHost.cs. It answers each command with one message.
import type { Command, WorkerMessage } from "../playground/contract";
import { dotnet } from "../_framework/dotnet.js";
import { downloadLibraries, responseOf } from "./libraries";
import { release } from "./memory";

interface Host {
  HandleAsJson(command: string, argument: string): string;
}

const CORE = ["System.Private.CoreLib.dll", "System.Runtime.InteropServices.JavaScript.dll"];

const send = (message: WorkerMessage): void => self.postMessage(message);
const fail = (error: unknown): void => send({ failure: error instanceof Error ? error.message : String(error) });

async function start(): Promise<Host> {
  const files = await downloadLibraries(() => {});
  const assemblies = [...files.keys()].filter((name) => name.endsWith(".dll"))
    .map((name) => ({ name, virtualPath: name }));
  const runtime = await dotnet
    .withModuleConfig({
      onAbort: fail,
      onExit: (code) => fail(`The .NET runtime exited (${code}).`),
      // The runtime's scripts are shared with the book's engine, and list that engine's libraries.
      onConfigLoaded: ({ resources }) => {
        resources.coreAssembly = assemblies.filter(({ name }) => CORE.includes(name));
        resources.assembly = assemblies.filter(({ name }) => !CORE.includes(name));
      },
    })
    .withResourceLoader((_, name) => files.has(name) ? Promise.resolve(responseOf(name, files.get(name)!)) : null)
    .create();
  files.forEach(release);
  const exports = await runtime.getAssemblyExports("Fundamentals.Playground") as
    { Fundamentals: { Playground: { Page: { PlaygroundHost: Host } } } };
  return exports.Fundamentals.Playground.Page.PlaygroundHost;
}

const host = start();
host.catch(fail);

self.addEventListener("message", ({ data }: MessageEvent<Command>) => {
  host.then((ready) => send({ json: ready.HandleAsJson(data.name, String(data.argument ?? "")) })).catch(fail);
});
