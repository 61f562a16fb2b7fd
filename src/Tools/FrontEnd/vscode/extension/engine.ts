// One process of the kernel in its editor mode, and the JSON-RPC connection to it.
import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import {
  type CancellationToken, createMessageConnection, ErrorCodes, type MessageConnection, ParameterStructures, ResponseError,
} from "vscode-jsonrpc/node";
import type { RunMessage, RunResult } from "../../contract";
import type { ControlState, Positions } from "../../shared/controls/state";
import type { EditorQueries as Queries } from "../contract";
import type { OutputMessage } from "./outputs";

/** How long the engine gets to stop a lab's servers before it's killed. */
const GRACE_MS = 5000;
const NEEDS_SDK = "Install the .NET 11 SDK from https://dot.net, restart VS Code, and run `fundamentals code` in its terminal.";

export interface EngineOptions {
  dotnet: string;
  kernel: string;
  /** The notebook's folder. */
  folder: string;
  /** A folder for what speeds up the next start. */
  cache: string;
  onOutputs(outputs: OutputMessage[]): void;
  /** Receives how far the running cell has got, or null when that no longer holds. */
  onStatus(text: string | null): void;
  /** Returns null if the reader gave no input. */
  readLine(prompt: string, isPassword: boolean, token: CancellationToken): Promise<string | null>;
}

/** The engine was stopped on purpose. */
export class Stopped extends Error {}

export class Engine {
  /** Why it has ended, if it has. */
  ended: Error | undefined;

  readonly #connection: Promise<MessageConnection>;
  readonly #end: Promise<never>;
  readonly #cleanUps: (() => void)[] = [];
  #reject: (reason: Error) => void = () => {};

  constructor(options: EngineOptions) {
    this.#end = new Promise((_, reject) => { this.#reject = reject; });
    this.#end.catch(() => {});
    this.#connection = this.#start(options).then((socket) => connect(socket, options));
    this.#connection.catch((error: Error) => this.stop(new Error(`C# couldn't start: ${error.message}`)));
  }

  /** Cancel the token to interrupt it. `cell` is the number that errors give it, as the status bar does. */
  run(cell: Required<Omit<RunMessage, "type" | "name">> & { cell: number }, token: CancellationToken): Promise<RunResult> {
    return this.#request("run", [cell], token);
  }

  /** Calls the function behind a cell's controls. Resolves to null if it's interrupted. */
  move(control: string, positions: Positions, token: CancellationToken): Promise<ControlState | null> {
    return this.#request("move", [control, positions], token);
  }

  query<Name extends keyof Queries>(
    name: Name, input: Queries[Name]["input"], token?: CancellationToken): Promise<Queries[Name]["output"]> {
    return this.#request("query", [name, input], token);
  }

  stop(reason: Error = new Stopped("C# was restarted.")): void {
    this.ended ??= reason;
    this.#reject(this.ended);
    for (const cleanUp of this.#cleanUps.splice(0)) cleanUp();
  }

  #request<Result>(method: string, args: unknown[], token?: CancellationToken): Promise<Result> {
    // The process's exit says more than a broken pipe does, so only the engine's own errors are passed on.
    const response = this.#connection
      .then((rpc) => rpc.sendRequest<Result>(method, ParameterStructures.byPosition, ...args, ...token ? [token] : []))
      .catch((error: unknown) => isFromEngine(error) ? Promise.reject(error) : this.#end);
    return Promise.race([this.#end, response]);
  }

  // A socket in a private folder or a named pipe, so no port is open and no other user can connect.
  async #start({ dotnet, kernel, folder, cache }: EngineOptions): Promise<Socket> {
    mkdirSync(cache, { recursive: true });
    const temporary = mkdtempSync(join(tmpdir(), "fundamentals-"));
    const isWindows = process.platform === "win32";
    const pipe = isWindows ? basename(temporary) : join(temporary, "pipe");
    const server = createServer().listen(isWindows ? `\\\\.\\pipe\\${pipe}` : pipe);
    const closeServer = (): void => {
      server.close();
      rmSync(temporary, { recursive: true, force: true });
    };

    // With 64 MB for new objects, the collector interrupts the compiler less often.
    const runtime = { DOTNET_EnableDiagnostics: "0", DOTNET_GCgen0size: "0x4000000" };
    const env = { ...process.env, ...runtime, FUNDAMENTALS_EDITOR_CACHE: cache };
    const child = spawn(dotnet, [kernel, "--editor", pipe], { cwd: folder, env, stdio: ["ignore", "ignore", "pipe"], windowsHide: true });
    let errors = "";
    child.stderr.setEncoding("utf8").on("data", (text: string) => { errors = (errors + text).slice(0, 2000); });
    child.on("error", () => this.stop(new Error(`.NET wasn't found. ${NEEDS_SDK}`)));
    child.on("exit", (code, signal) => setTimeout(() => this.stop(new Error(explainExit(code ?? signal, errors))), 50));
    let kill = (): unknown => child.kill("SIGKILL");
    this.#cleanUps.push(closeServer, () => kill());

    const socket = await new Promise<Socket>((resolve, reject) => server.once("connection", resolve).once("error", reject));
    closeServer();
    // From now on, the engine ends by itself when the pipe closes, even if the editor has crashed.
    kill = () => socket.destroy() && setTimeout(() => child.kill("SIGKILL"), GRACE_MS).unref();
    return socket;
  }
}

function connect(socket: Socket, options: EngineOptions): MessageConnection {
  const rpc = createMessageConnection(socket, socket);
  rpc.onNotification("outputs", (outputs: OutputMessage[]) => options.onOutputs(outputs));
  rpc.onNotification("status", (text: string | null) => options.onStatus(text));
  rpc.onRequest("input", (prompt: string, isPassword: boolean, token: CancellationToken) =>
    options.readLine(prompt, isPassword, token));
  rpc.listen();
  return rpc;
}

function isFromEngine(error: unknown): error is Error {
  const transport: number[] = [ErrorCodes.MessageWriteError, ErrorCodes.PendingResponseRejected];
  return error instanceof ResponseError && !transport.includes(error.code);
}

function explainExit(status: number | string | null, errors: string): string {
  if (/install or update \.NET/i.test(errors)) return `The installed .NET is too old. ${NEEDS_SDK}`;
  const said = errors.trim().split("\n")[0] ?? "";
  return `C# has stopped unexpectedly (${status}). ${said}\nYour edits are safe. Run a cell to start it again.`;
}
