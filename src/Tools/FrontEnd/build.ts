// Builds the committed bundles. With --check, fails if any of them doesn't match its sources.
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { build, type BuildOptions, type Plugin } from "esbuild";
import { writeBundle } from "./write-bundle";

const assets = "../Fundamentals.Book/Assets/Bundles";
const extension = "../../Fundamentals.Cli/Editor/Extension";

/** Keeps the editor in a file of its own, which a page loads only when it needs it. */
const lazyParts: Plugin = {
  name: "lazy-parts",
  setup: (bundler) => bundler.onResolve({ filter: /editor\/main$/ },
    ({ path }) => ({ path: `./${basename(dirname(path))}.js`, external: true })),
};

/** A page opened from disk can't load modules. */
const classicScript: BuildOptions = { format: "iife", define: { "import.meta.url": "document.currentScript.src" } };

const bundles: Record<string, BuildOptions> = {
  "page/main": { outfile: `${assets}/page.js`, ...classicScript },
  "search/main": { outfile: `${assets}/search.js`, format: "iife" },
  "present/main": { outfile: `${assets}/present.js`, format: "iife" },
  "draft/main": { outfile: `${assets}/draft.js`, format: "iife" },
  "live/main": { outfile: `${assets}/cells.js`, plugins: [lazyParts] },
  "editor/main": { outfile: `${assets}/editor.js` },
  "playground/main": { outfile: `${assets}/playground.js`, ...classicScript },
  "workers/playground": {
    outfile: "../Fundamentals.Browser/playground-worker.js",
    external: ["../_framework/dotnet.js"],
  },
  "workers/offline": { outfile: `${assets}/offline.js`, format: "iife" },
  "workers/engine": {
    outfile: "../Fundamentals.Browser/worker.js",
    external: ["./_framework/dotnet.js", "./Sqlite/connections.js"],
  },
  "vscode/extension/main": { outfile: `${extension}/extension.js`, format: "cjs", platform: "node", external: ["vscode"] },
  // A reader is asked to trust this one before anything is built, so it stays legible.
  "vscode/starter/main": {
    outfile: "../../../.vscode/extensions/start/extension.js",
    format: "cjs",
    platform: "node",
    external: ["vscode"],
    minify: false,
  },
  "vscode/renderers/chart": { outfile: `${extension}/chart.js` },
  "vscode/renderers/text": { outfile: `${extension}/text.js` },
};

/** The licenses of the libraries in a bundle, from the ENTRY.notice.txt or notice.txt next to its entry point. */
function noticeOf(entry: string): string {
  const file = [`${entry}.notice.txt`, join(dirname(entry), "notice.txt")].find(existsSync);
  return file ? readFileSync(file, "utf8").trim() : "";
}

for (const [entry, options] of Object.entries(bundles)) {
  const { outputFiles } = await build({
    entryPoints: [`./${entry}`],
    bundle: true,
    minify: true,
    format: "esm",
    target: "es2022",
    banner: { js: `// Generated from src/Tools/FrontEnd/${entry} by \`npm run build\`.\n${noticeOf(entry)}` },
    ...options,
    write: false,
  });
  for (const { path, text } of outputFiles) writeBundle(path, text);
}
