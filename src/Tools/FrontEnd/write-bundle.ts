import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { relative } from "node:path";

/** Writes a committed bundle. With --check, fails instead if that would change it. */
export function writeBundle(path: string, text: string): void {
  if (existsSync(path) && readFileSync(path, "utf8") === text) return;
  if (process.argv.includes("--check")) {
    console.error(`${relative(".", path)} doesn't match its sources. Run \`npm run build\` and commit the result.`);
    process.exitCode = 1;
  } else {
    writeFileSync(path, text);
  }
}
