// Where to look for the .NET SDK. VS Code keeps the PATH that it started with, which lacks an SDK installed since.
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

const UNIX_FOLDERS = [
  // Microsoft's installer for macOS, and then Homebrew on Apple silicon and on Intel.
  "/usr/local/share/dotnet",
  "/opt/homebrew/bin",
  "/usr/local/bin",
  // Linux packages.
  "/usr/lib/dotnet",
  "/usr/share/dotnet",
];

/** Lists the `dotnet` programs to try, in order. Any of them may have only a runtime or an older SDK. */
export function findDotnetPrograms(variables: NodeJS.ProcessEnv = process.env): string[] {
  const isWindows = process.platform === "win32";
  const { DOTNET_ROOT, ProgramFiles, LOCALAPPDATA } = variables;
  const windowsFolders = [
    ProgramFiles && join(ProgramFiles, "dotnet"),
    LOCALAPPDATA && join(LOCALAPPDATA, "Microsoft", "dotnet"),
  ];
  const folders = [DOTNET_ROOT, ...isWindows ? windowsFolders : UNIX_FOLDERS, join(homedir(), ".dotnet")];
  const programs = folders.flatMap((folder) => folder ? [join(folder, isWindows ? "dotnet.exe" : "dotnet")] : []);
  return ["dotnet", ...programs.filter(existsSync)];
}
