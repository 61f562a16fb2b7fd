import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { copyIn, EDITOR_FOLDER, requestNotebook, takeRequestedNotebook } from "../vscode/handover";
import { type Build, buildCourse, MissingSdkError } from "../vscode/starter/building";
import { findDotnetPrograms } from "../vscode/starter/sdk";

const needsShell = { skip: process.platform === "win32" };

function temporaryFolder(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "starter "));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Builds with a shell script as the only program on the PATH, or with none. */
async function buildWith(t: TestContext, dotnet: string | undefined, options: Partial<Build> = {}): Promise<void> {
  const root = temporaryFolder(t);
  if (dotnet) writeFileSync(join(root, "dotnet"), `#!/bin/sh\n${dotnet}\n`, { mode: 0o700 });
  const path = process.env.PATH;
  t.after(() => { process.env.PATH = path; });
  process.env.PATH = root;
  const { signal } = new AbortController();
  const ignore = (): void => undefined;
  await buildCourse({ root, programs: ["dotnet"], signal, log: ignore, report: ignore, ...options });
}

const failingBuild = (output: string): string => `[ "$1" != build ] || { echo "${output}"; exit 1; }`;

test("a build reports each project and each step of init", needsShell, async (t) => {
  const steps: string[] = [];
  const dotnet = `[ "$1" != build ] || echo "  Fundamentals.Core -> /a.dll"; [ "$2" != init ] || echo "Building the engine"`;

  await buildWith(t, dotnet, { report: (step) => steps.push(step) });

  assert.match(steps.join("\n"), /Downloading.*\nCompiled Fundamentals.Core.*\nWriting.*\nBuilding the engine$/);
});

test("without dotnet, the reader is told to install the SDK", needsShell, async (t) => {
  await assert.rejects(buildWith(t, undefined), MissingSdkError);
});

test("an SDK that is too old counts as missing", needsShell, async (t) => {
  await assert.rejects(buildWith(t, "echo 'A compatible .NET SDK was not found.' >&2; exit 145"), MissingSdkError);
});

for (const [onPath, dotnet] of [["no SDK", undefined], ["an old SDK", "exit 145"]]) {
  test(`with ${onPath} on the PATH, the one in DOTNET_ROOT builds the course`, needsShell, async (t) => {
    const folder = temporaryFolder(t);
    writeFileSync(join(folder, "dotnet"), `#!/bin/sh\necho "installed $1"\n`, { mode: 0o700 });
    const lines: string[] = [];
    const programs = findDotnetPrograms({ DOTNET_ROOT: folder });

    await buildWith(t, dotnet, { programs, log: (line) => lines.push(line) });

    assert.ok(lines.includes("installed build"));
  });
}

test("a failed download says to check the package source", needsShell, async (t) => {
  await assert.rejects(buildWith(t, failingBuild("a.csproj : error NU1101: Unable to find package")), /nuget\.org/);
});

test("a failed compilation quotes its first error and points to the log", needsShell, async (t) => {
  const output = "A.cs(1,2): error CS1002: ; expected [/a.csproj]\nB.cs: error CS0103\nTime Elapsed";

  await assert.rejects(buildWith(t, failingBuild(output)), /Show Log.*A\.cs\(1,2\): error CS1002: ; expected$/);
});

test("a failure of init is passed on", needsShell, async (t) => {
  const dotnet = `[ "$2" != init ] || { echo "error: The disk is full." >&2; exit 2; }`;

  await assert.rejects(buildWith(t, dotnet), /The disk is full/);
});

test("cancelling stops the build before it writes the copy", needsShell, async (t) => {
  const build = new AbortController();
  const lines: string[] = [];
  const log = (line: string): void => {
    lines.push(line);
    if (line === "compiling") build.abort();
  };
  const dotnet = `[ "$1" != build ] || { echo compiling; exec /bin/sleep 600; }`;

  await assert.rejects(buildWith(t, dotnet, { signal: build.signal, log }), { name: "AbortError" });
  assert.doesNotMatch(lines.join("\n"), /init/);
});

test("a requested notebook is opened once, and only if the workspace has it", (t) => {
  const folder = temporaryFolder(t);
  const workspace = join(folder, "my-course");
  mkdirSync(join(workspace, EDITOR_FOLDER), { recursive: true });
  writeFileSync(join(workspace, "tour.ipynb"), "");
  writeFileSync(join(folder, "outside.ipynb"), "");
  const take = (path: string): string | undefined => {
    requestNotebook(workspace, path);
    return takeRequestedNotebook(workspace);
  };

  assert.equal(take("tour.ipynb"), join(workspace, "tour.ipynb"));
  assert.equal(takeRequestedNotebook(workspace), undefined);
  assert.equal(take("missing.ipynb"), undefined);
  assert.equal(take("../outside.ipynb"), undefined);
});

test("the reader's copy is found where an export was unpacked one folder too deep", (t) => {
  const clone = temporaryFolder(t);
  const usual = join(clone, "my-course");
  const deeper = join(usual, "my-course");
  const createWorkspace = (folder: string): void => {
    mkdirSync(join(folder, ".fundamentals"), { recursive: true });
    writeFileSync(join(folder, ".fundamentals", "workspace.json"), "{}");
  };

  assert.equal(copyIn(clone), usual);
  createWorkspace(deeper);
  assert.equal(copyIn(clone), deeper);
  createWorkspace(usual);
  assert.equal(copyIn(clone), usual);
});
