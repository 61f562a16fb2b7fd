// Stands in for the engine in tests of the page. A cell outputs its name and its last line. "while (true)" never ends, a
// line that starts with "throw" fails, and one that starts with "native" is unsupported. "solve 0.1" solves that exercise.
// A last line "search" outputs a verdict with a picture that is taller than the window.
// With "long log" in the code, a verdict has a log that is too long to save.
// Edited code declares the name after each "var" and uses every other word.

/** @param {string} text */
const value = (text) => `<pre class="value">${text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</pre>`;

const TALL_PICTURE = btoa('<svg xmlns="http://www.w3.org/2000/svg" width="400" height="1500"/>');
const SEARCH_RESULT = `<div class="out-html"><div role="status">Found a failure</div>
  <img alt="The failing run" src="data:image/svg+xml;base64,${TALL_PICTURE}"></div>`;
const LONG_RESULT = `<div class="out-html"><div role="status">The verdict</div>${value("log ".repeat(30_000))}</div>`;

/** @param {string} code */
function analyze(code) {
  const names = [...code.matchAll(/\bvar (\w+)/g)].map(([, name]) => name);
  return {
    declares: names.map((name) => ({ name, kind: "variable", hasState: true, uses: [], hasSideEffects: false })),
    uses: code.match(/\w+/g)?.filter((word) => !names.includes(word)) ?? [],
    usings: [], isGlobal: false, usesEverything: false, hasSideEffects: false,
  };
}

self.addEventListener("message", ({ data: { type, run, name, code, id, input } }) => {
  if (type === "start") {
    for (const loaded of [0, 6e6, 12e6]) self.postMessage({ type: "loading", loaded, total: 12e6 });
    self.postMessage({ type: "ready", version: 1, edition: globalThis.bookEdition });
    return;
  }
  if (type === "query") {
    if (name === "analyze") self.postMessage({ type: "answer", id, output: analyze(input.code) });
    else self.postMessage({ type: "refused", id, message: `No query named ${name}.` });
    return;
  }

  for (; code.includes("while (true)"););
  const unsupported = /^native/m.test(code) ? "It needs native code." : undefined;
  if (code.startsWith("solve ")) self.postMessage({ type: "progress", text: JSON.stringify({ solved: code.split(" ").slice(1) }) });
  const ok = !unsupported && !/^throw/m.test(code);
  const lastLine = code.trim().split("\n").at(-1);
  const shown = lastLine === "search" ? SEARCH_RESULT : value(`${name}: ${lastLine}`);
  const result = code.includes("long log") ? LONG_RESULT : shown;
  const html = ok ? result : `<div class="error" role="note" aria-label="Error"><pre>${name} failed</pre></div>`;
  if (!code.startsWith("#!import")) self.postMessage({ type: "output", run, html });
  self.postMessage({ type: "done", run, ok, unsupported, milliseconds: 250, mutated: [] });
});
