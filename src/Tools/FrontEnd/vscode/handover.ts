// What the starter and the course's extension agree on. Opening the reader's folder restarts both, so they use a file.
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { isAbsolute, join, relative, sep } from "node:path";

/** Where a workspace keeps the extension's package. Git ignores this folder. */
export const EDITOR_FOLDER = join(".fundamentals", "editor");

export const WORKSPACE_FOLDER = "my-course";

/** Holds the path of one notebook within the workspace. */
const REQUEST_FILE = join(EDITOR_FOLDER, "open-next.v1.txt");

export const isWorkspace = (folder: string): boolean => existsSync(join(folder, ".fundamentals", "workspace.json"));

/** Finds the reader's copy in a clone, as `init` does. Windows unpacks an export one folder too deep. */
export function copyIn(clone: string): string {
  const usual = join(clone, WORKSPACE_FOLDER);
  return [usual, join(usual, WORKSPACE_FOLDER)].find(isWorkspace) ?? usual;
}

/** Gets a file's path within a folder, or undefined if it's elsewhere. */
export function pathWithin(folder: string, file: string): string | undefined {
  const path = relative(folder, file);
  const isOutside = isAbsolute(path) || path.split(sep)[0] === "..";
  return isOutside ? undefined : path;
}

export function requestNotebook(workspace: string, path: string): void {
  writeFileSync(join(workspace, REQUEST_FILE), path);
}

/** Gets the full path of the requested notebook, if the workspace has it, and forgets the request. */
export function takeRequestedNotebook(workspace: string): string | undefined {
  const request = join(workspace, REQUEST_FILE);
  if (!existsSync(request)) return undefined;
  const notebook = join(workspace, readFileSync(request, "utf8"));
  rmSync(request, { force: true });
  const isValid = notebook.endsWith(".ipynb") && pathWithin(workspace, notebook) !== undefined && existsSync(notebook);
  return isValid ? notebook : undefined;
}
