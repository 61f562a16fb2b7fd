// The files of a workspace that go into an export.
import { readdirSync } from "node:fs";
import { join } from "node:path";

export const ARCHIVE = "my-course.zip";

/** What `fundamentals code` or `run` writes again. */
const LEFT_OUT = [".fundamentals/lib", ".fundamentals/editor", ".git", "book", ARCHIVE];
/** A folder with one of these names is the reader's own, unless it's next to a project or a solution. */
const BUILD_FOLDERS = ["bin", "obj", "TestResults"];
const PROJECT = /\.((cs|fs|vb)proj|slnx?)$/;

/** Lists paths within the workspace. */
export function exportedFiles(workspace: string, folder = ""): string[] {
  const entries = readdirSync(join(workspace, folder), { withFileTypes: true });
  const isBuilt = entries.some(({ name }) => PROJECT.test(name));
  return entries.flatMap((entry) => {
    const path = folder + entry.name;
    if (LEFT_OUT.includes(path)) return [];
    if (!entry.isDirectory()) return entry.isFile() ? [path] : [];
    return isBuilt && BUILD_FOLDERS.includes(entry.name) ? [] : exportedFiles(workspace, `${path}/`);
  });
}
