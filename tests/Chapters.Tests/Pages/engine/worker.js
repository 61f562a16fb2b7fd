// Stands in for the engine where a test is about the page: a cell puts out its name and its last line. "while (true)" never
// ends, a line that begins with "throw" fails, and one that begins with "native" needs what no browser has. "solve 0.1" solves that exercise.
const value = (text) => `<pre class="value">${text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</pre>`;

self.addEventListener("message", ({ data: { type, run, name, code } }) => {
  if (type === "start") {
    for (const loaded of [0, 6e6, 12e6]) self.postMessage({ type: "loading", loaded, total: 12e6 });
    self.postMessage({ type: "ready" });
    return;
  }

  for (; code.includes("while (true)"););
  const unsupported = /^native/m.test(code) ? "It needs native code." : undefined;
  if (code.startsWith("solve ")) self.postMessage({ type: "progress", text: JSON.stringify({ solved: code.split(" ").slice(1) }) });
  const ok = !unsupported && !/^throw/m.test(code);
  self.postMessage({ type: "output", run, html: ok ? value(`${name}: ${code.trim().split("\n").at(-1)}`) : `<div class="error" role="note" aria-label="Error"><pre>${name} failed</pre></div>` });
  self.postMessage({ type: "done", run, ok, unsupported, milliseconds: 250 });
});
