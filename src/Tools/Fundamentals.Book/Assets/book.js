"use strict";
// The page around the charts: light or dark, copy buttons, the section that is read, the arrow keys.
// data-errors on the root element has what went wrong; data-ready says that the page, its charts too, is done.
(() => {
  const root = document.documentElement;
  const errors = [];

  const report = (message) => {
    errors.push(String(message));
    root.dataset.errors = errors.join("\n");
  };
  window.addEventListener("error", (event) => report(event.message || "A file that this page needs could not be loaded."), true);
  window.addEventListener("unhandledrejection", (event) => report(event.reason));

  const element = (name, properties, ...children) => {
    const made = Object.assign(document.createElement(name), properties);
    made.append(...children);
    return made;
  };

  // What plotly.js would show of a text with its few tags.
  const plain = (html) => new DOMParser().parseFromString(html, "text/html").body.textContent;

  const systemDark = matchMedia("(prefers-color-scheme: dark)");
  const printing = matchMedia("print");
  const isDark = () => !printing.matches && (root.dataset.theme ? root.dataset.theme === "dark" : systemDark.matches);

  // Charts listen to "themechange". On paper everything is light.
  const announceTheme = () => window.dispatchEvent(new Event("themechange"));

  const addThemeButton = (bar) => {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "theme";
    const name = () => { button.textContent = isDark() ? "Light" : "Dark"; };
    button.setAttribute("aria-label", "Switch between light and dark mode");
    button.addEventListener("click", () => {
      window.changeSetting("theme", isDark() ? "light" : "dark");
      announceTheme();
    });
    window.addEventListener("themechange", name);
    name();
    bar.append(button);
  };

  const copyText = async (text) => {
    if (navigator.clipboard && window.isSecureContext) return navigator.clipboard.writeText(text);
    const area = document.createElement("textarea");
    area.value = text;
    area.className = "offscreen";
    document.body.append(area);
    area.select();
    document.execCommand("copy");
    area.remove();
  };

  const addCopyButton = (block) => {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "copy";
    button.textContent = "Copy";
    button.setAttribute("aria-label", "Copy this code");
    button.addEventListener("click", async () => {
      await copyText(block.querySelector("code").textContent);
      button.textContent = "Copied";
      setTimeout(() => { button.textContent = "Copy"; }, 1500);
    });
    block.append(button);
  };

  // data-more says on which sides there is more to see, where the style sheet draws a shadow.
  const markSides = (element) => {
    const hidden = element.scrollWidth - element.clientWidth - element.scrollLeft;
    element.dataset.more = [element.scrollLeft > 1 && "left", hidden > 1 && "right"].filter(Boolean).join(" ");
  };

  // What scrolls must be reachable with the keyboard, and what does not must not be in its way.
  const widths = new ResizeObserver((entries) => {
    for (const { target } of entries) {
      if (target.scrollWidth > target.clientWidth || "long" in target.dataset) target.tabIndex = 0;
      else target.removeAttribute("tabindex");
      markSides(target);
    }
  });
  const followWidth = (scrolling) => {
    widths.observe(scrolling);
    scrolling.addEventListener("scroll", () => markSides(scrolling), { passive: true });
  };

  const within = (place, selector) =>
    [place, ...place.querySelectorAll(selector)].filter((each) => each.matches(selector));

  // Translated code is wrong, and a live page would also run, save and share it.
  const keepCodeUntranslated = (place) => {
    const apiNames = ".api :is(h2, .types), .layout:has(.api) .contents ol, .api:has(.member) h1";
    for (const code of within(place, `pre, code, kbd, samp, .source h1, ${apiNames}`)) code.translate = false;
  };

  // A long output scrolls in a box, so that what follows it stays within reach.
  const markLongOutputs = (place) => {
    for (const text of within(place, ".stream, .value, .error pre")) {
      text.toggleAttribute("data-long", text.textContent.length > 10_000 || text.textContent.split("\n").length > 100);
    }
  };

  // Takes in what has come onto the page since it was opened.
  const adopt = async (place) => {
    keepCodeUntranslated(place);
    markLongOutputs(place);
    within(place, "pre, .scroll, .out-html, .frame").forEach(followWidth);
    if (document.querySelector("figure.chart:has(> script)") && !window.drawCharts) throw new Error("charts.js is missing beside this page.");
    await window.drawCharts?.(place);
  };

  // Marks in the list of contents the section that is being read.
  const followReading = (contents) => {
    const links = new Map([...contents.querySelectorAll("a")].map((link) => [decodeURIComponent(link.hash.slice(1)), link]));
    const headings = [...links.keys()].map((id) => document.getElementById(id)).filter(Boolean);
    const mark = () => {
      const read = headings.filter((heading) => heading.checkVisibility())
        .findLast((heading) => heading.getBoundingClientRect().top < innerHeight / 4);
      for (const [id, link] of links) {
        if (id !== read?.id) link.removeAttribute("aria-current");
        else if (!link.hasAttribute("aria-current")) {
          link.setAttribute("aria-current", "true");
          if (contents.scrollHeight > contents.clientHeight) link.scrollIntoView({ block: "nearest" });
        }
      }
    };
    let waiting = false;
    addEventListener("scroll", () => {
      if (waiting) return;
      waiting = true;
      requestAnimationFrame(() => { waiting = false; mark(); });
    }, { passive: true });
    mark();
  };

  // The arrow keys turn pages, except where they move something else.
  const turnPages = (event) => {
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    // What has run on a live page would be lost.
    if (root.dataset.live === "running") return;
    if (event.target.closest("input, textarea, select, [contenteditable], [tabindex], main :is(button, summary), .cell")) return;
    const rel = { ArrowLeft: "prev", ArrowRight: "next" }[event.key];
    document.querySelector(`body > .bar a[rel="${rel}"]`)?.click();
  };

  // Folded code is one tab stop, or two if it has a result to run again. Opening it brings back its other buttons.
  const skipFoldedTools = (fold) => {
    const skipped = fold.parentElement.querySelector(":scope > .outputs") ? "button:not(.run, .undo)" : "button:not(.undo)";
    for (const button of fold.nextElementSibling.querySelectorAll("button")) {
      if (!fold.open && button.matches(skipped)) button.tabIndex = -1;
      else button.removeAttribute("tabindex");
    }
  };

  const start = async () => {
    addThemeButton(document.querySelector(".bar"));
    document.querySelectorAll(".code:has(code)").forEach(addCopyButton);
    const contents = document.querySelector("body > .layout > .sidebar > .contents");
    if (contents) {
      if (matchMedia("(max-width: 75rem)").matches) contents.querySelector("details").open = false;
      followReading(contents);
    }
    document.addEventListener("keydown", turnPages);
    systemDark.addEventListener("change", announceTheme);
    printing.addEventListener("change", announceTheme);
    if (root.dataset.live) await import("./cells.js").catch(report);
    for (const fold of document.querySelectorAll(".hidden-input")) {
      fold.addEventListener("toggle", () => skipFoldedTools(fold));
      skipFoldedTools(fold);
    }
    await adopt(document.body);
    root.dataset.ready = "true";
  };

  // Now, because the browser may start translating before the other scripts have loaded.
  keepCodeUntranslated(document.body);
  window.book = { adopt, element, isDark, plain, report };

  // Deferred scripts run in order, and all before this event: charts.js is there by then.
  document.addEventListener("DOMContentLoaded", start);
})();
