"use strict";
// The menu of what a reader has done on a page: to take it home as a notebook, or to forget it.
(() => {
  const { element, keep, recall, solvedIn, work, setAsking } = window.book;
  const root = document.documentElement;
  const notebook = document.getElementById("notebook");
  if (!notebook && !document.querySelector(".guess, .guessed")) return;

  // Of the whole book, as the engine has last told it.
  const solved = () => solvedIn(recall("progress"));

  const count = (things, one, many) => {
    const all = Object.values(things).filter(Boolean).length;
    return all === 0 ? [] : [`${all} ${all === 1 ? one : many}`];
  };

  const note = (id, text) => ({ cell_type: "markdown", id, metadata: {}, source: [`> ${text}`] });

  // The notebook with the reader's code in its cells, each guess above the cell that it is about, and at its end what is solved.
  const withWork = () => {
    const document = JSON.parse(notebook.textContent);
    document.cells = document.cells.flatMap((cell, i) => {
      const key = cell.id ?? String(i);
      const guess = work.guesses[key];
      const changed = key in work.edits ? { ...cell, source: work.edits[key].split(/(?<=\n)/) } : cell;
      return guess ? [note(`${key.slice(0, 58)}-guess`, `**My guess.** ${guess}`), changed] : [changed];
    });
    if (solved().length > 0) document.cells.push(note("my-progress", `**Solved exercises.** ${solved().join(", ")}`));
    return JSON.stringify(document, null, 1);
  };

  const download = () => {
    const address = URL.createObjectURL(new Blob([withWork()], { type: "application/x-ipynb+json" }));
    element("a", { href: address, download: location.pathname.split("/").at(-1).replace(/\.html$/, "") + ".ipynb" }).click();
    URL.revokeObjectURL(address);
  };

  const forget = () => {
    Object.assign(work, { guesses: {}, edits: {}, times: {} });
    location.reload();
  };

  const summary = element("p", {});
  const asks = element("input", { type: "checkbox", checked: root.dataset.predict === "on" });
  asks.addEventListener("change", () => { setAsking(asks.checked); location.reload(); });
  const button = (text, act) => {
    const made = element("button", { type: "button" }, text);
    made.addEventListener("click", act);
    return made;
  };
  const forgetButton = button("Reset this page", forget);
  const unsolveButton = button("Reset exercise progress", () => { keep("progress", null); location.reload(); });
  const menu = element("div", { id: "work", className: "menu", popover: "auto" },
    element("label", {}, asks, " Ask me to predict before I see an answer"),
    summary,
    ...notebook ? [button("Download as a notebook", download)] : [], forgetButton, unsolveButton);
  menu.addEventListener("beforetoggle", () => {
    const done = [...count(work.guesses, "guess", "guesses"), ...count(work.edits, "edited cell", "edited cells")];
    summary.textContent = done.length === 0 ? "Your guesses and edits are saved in this browser." : `Saved in this browser: ${done.join(", ")}.`;
    const [exercises] = count(solved(), "exercise", "exercises");
    if (exercises) summary.append(` Solved across the book: ${exercises}.`);
    forgetButton.hidden = done.length === 0;
    unsolveButton.hidden = !exercises;
  });
  const opener = button("Your work", () => {});
  opener.className = "opener";
  opener.setAttribute("popovertarget", menu.id);
  document.querySelector(".bar").append(opener, menu);
})();
