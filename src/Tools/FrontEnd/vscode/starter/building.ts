// Builds the course and writes the reader's copy, as the README's first command does.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { WORKSPACE_FOLDER } from "../handover";

const COMPILE = ["build", "src/Fundamentals.Cli", "-c", "Release", "-nologo", "-tl:off"];
const WRITE_COPY = ["artifacts/bin/Fundamentals.Cli/Fundamentals.Cli.dll", "init", WORKSPACE_FOLDER];

/** NuGet's codes for a package that it can't find, and for a source that it can't reach. */
const DOWNLOAD_ERROR = /\bNU(1101|1102|1301)\b/;

export interface Build {
  /** The clone's folder. */
  root: string;
  /** The `dotnet` programs to try, in order. */
  programs: string[];
  signal: AbortSignal;
  /** Receives each line that the programs print. */
  log: (line: string) => void;
  /** Receives a few words for the reader whenever the build moves on. */
  report: (step: string) => void;
}

/** There is no SDK, or only one that is older than global.json allows. */
export class MissingSdkError extends Error {
  constructor() {
    super("The course needs the .NET 11 SDK, which wasn't found. Install it, then choose Try Again. "
      + "If it's in a folder of your own, add that folder to the PATH, quit VS Code and start it again.");
  }
}

/** Rejects with a message for the reader, or with the signal's reason. */
export async function buildCourse(build: Build): Promise<void> {
  const dotnet = await chooseProgram(build);

  build.report("Downloading packages and compiling. The first time, this takes a minute or two.");
  const compilation = await run(dotnet, COMPILE, build);
  if (!compilation.hasSucceeded) throw new Error(explainFailure(compilation.lines));

  build.report(`Writing your copy to ${WORKSPACE_FOLDER}.`);
  const copy = await run(dotnet, WRITE_COPY, build);
  if (!copy.hasSucceeded) throw new Error(explainFailure(copy.lines));
}

async function chooseProgram(build: Build): Promise<string> {
  for (const program of build.programs) {
    const { hasSucceeded } = await run(program, ["--version"], build);
    if (hasSucceeded) return program;
  }
  throw new MissingSdkError();
}

function explainFailure(lines: string[]): string {
  if (lines.some((line) => DOWNLOAD_ERROR.test(line))) {
    return "The course's packages couldn't be downloaded. "
      + "Check that you can reach nuget.org or your company's mirror, then try again.";
  }
  const firstError = lines.find((line) => /\berror\b/.test(line)) ?? lines.findLast((line) => line.trim());
  // MSBuild ends each error with the project's full path.
  const cause = firstError?.replace(/\[[^[]*proj\]$/, "").trim() ?? "dotnet stopped without a message.";
  return `The course couldn't be set up. Choose Show Log for the details, fix the problem and try again. ${cause}`;
}

function stepOf(line: string): string | undefined {
  const project = /^\s+(Fundamentals\S*) -> /.exec(line)?.[1];
  if (project) return `Compiled ${project}. The first build takes a minute or two.`;
  return /^Building the /.test(line) ? line : undefined;
}

async function run(dotnet: string, args: string[], build: Build): Promise<{ hasSucceeded: boolean; lines: string[] }> {
  const { root, signal, log, report } = build;
  log(`> ${dotnet} ${args.join(" ")}`);
  const lines: string[] = [];
  const child = spawn(dotnet, args, { cwd: root, signal, stdio: ["ignore", "pipe", "pipe"], windowsHide: true });
  for (const input of [child.stdout, child.stderr]) {
    createInterface({ input }).on("line", (line) => {
      lines.push(line);
      log(line);
      const step = stepOf(line);
      if (step) report(step);
    });
  }
  const hasSucceeded = await new Promise<boolean>((resolve) => {
    child.on("close", (code) => resolve(code === 0));
    child.on("error", (error) => {
      log(error.message);
      resolve(false);
    });
  });
  signal.throwIfAborted();
  return { hasSucceeded, lines };
}
