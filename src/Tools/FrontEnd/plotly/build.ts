// Builds plotly.js with only the trace types that the chapters use, which is a third of its size.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { writeBundle } from "../write-bundle";

const traceTypes = ["bar", "barpolar", "heatmap", "scatter", "scatterpolar"];

const entry = `
  window.Plotly = require("plotly.js/lib/core");
  window.Plotly.register([${traceTypes.map((type) => `require("plotly.js/lib/${type}")`).join()}]);
  window.Plotly.traceTypes = ${JSON.stringify(traceTypes)};`;

function noticeOf(folder: string): string {
  const { name, version, license } =
    JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Record<string, string>;
  const file = readdirSync(folder).sort().find((each) => /^licen[cs]e/i.test(each));
  const text = file ? readFileSync(join(folder, file), "utf8").replaceAll("\r", "").trim() : `License: ${license}`;
  return `${name} v${version}\n\n${text}`;
}

const { outputFiles, metafile } = await build({
  stdin: { contents: entry, resolveDir: "." },
  bundle: true,
  minify: true,
  format: "iife",
  target: "es2022",
  define: { global: "window" },
  metafile: true,
  write: false,
});
const packages = Object.keys(metafile.inputs).flatMap((file) => /.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? []);
const notices = [...new Set(packages)].sort().map(noticeOf).join("\n\n----\n\n");
writeBundle(
  "../../Fundamentals.Book/Assets/Bundles/plotly-subset.js",
  `// Generated from src/Tools/FrontEnd/plotly by \`npm run build\`.\n/*!\n${notices}\n*/\n${outputFiles[0]!.text}`);
