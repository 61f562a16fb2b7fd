"use strict";
// Draws the charts with plotly.js: their titles and sliders as elements of the page, which fit a phone and the keyboard,
// and their colours light or dark. data-drawn or data-failed on each chart says how it went.
(() => {
  const { element, plain } = window.book;

  // Whatever a figure asks for, nothing in it sends its data anywhere.
  const config = {
    responsive: true, displaylogo: false, modeBarButtonsToRemove: ["select2d", "lasso2d"],
    showLink: false, showSendToCloud: false, showEditInChartStudio: false,
  };
  // Narrower than the 760 px that charts are designed for, with the page's margins.
  const narrow = matchMedia("screen and (max-width: 46rem)");
  const dark = new Map(Object.entries(JSON.parse(document.getElementById("dark-colors").textContent)));
  const rgba = /^rgba?\((\d+), *(\d+), *(\d+)(.*)$/;
  const hex = (...parts) => "#" + parts.map((part) => Number(part).toString(16).padStart(2, "0")).join("");

  const darkColor = (color) => {
    const [, red, green, blue, rest] = rgba.exec(color) ?? [];
    if (rest === undefined) return dark.get(color.toLowerCase()) ?? color;
    const found = dark.get(hex(red, green, blue));
    return found ? `rgba(${[1, 3, 5].map((at) => parseInt(found.slice(at, at + 2), 16)).join(", ")}${rest}` : color;
  };

  // A copy of a figure with every colour in it replaced: strings that are a colour and nothing else.
  const inDark = (value) => {
    if (typeof value === "string") return value[0] === "#" || value.startsWith("rgb") ? darkColor(value) : value;
    if (Array.isArray(value)) return value.map(inDark);
    if (value === null || typeof value !== "object") return value;
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, inDark(inner)]));
  };

  // plotly.js has titles with a few tags, of which the house style uses <b> for the title, <span> for a subtitle, and <br>.
  const showTitle = (caption, text) => {
    const lines = text.split("<br>");
    const whole = lines.filter((line) => line.startsWith("<b>")).map(plain).join(" ");
    const part = lines.filter((line) => !line.startsWith("<b>")).map(plain).join(" ");
    caption.replaceChildren(part);
    if (whole) caption.prepend(Object.assign(document.createElement("strong"), { textContent: whole }));
  };

  // The room that plotly.js would need for a title, its lines 22 pixels high.
  const titleHeight = (title) => (title?.text ? 16 + 22 * title.text.split("<br>").length : 0);
  const sliderHeight = 76;

  // A layout without what the page shows by itself. Its own width would not fit a phone; the page decides it.
  const withoutControls = ({ width, title, sliders, ...layout }) => {
    const saved = { t: titleHeight(title), b: sliders ? sliderHeight : 0 };
    const margin = { t: 60, b: 56, ...layout.margin };
    const fitted = {
      ...layout,
      autosize: true,
      height: (layout.height ?? 420) - saved.t - saved.b,
      margin: { ...margin, t: Math.max(margin.t - saved.t, 20), b: margin.b - saved.b },
    };
    // A finger on a chart scrolls the page.
    if (matchMedia("(pointer: coarse)").matches) fitted.dragmode = false;
    return withoutPanel(fitted);
  };

  // Texts that a click shows stand below the plot on a page: what is left for them inside is cut off.
  const withoutPanel = (layout) => {
    const panel = layout.annotations?.find((annotation) => annotation.clicktoshow);
    if (!panel) return layout;
    const [from, to] = layout.yaxis.range;
    const height = layout.height * (to - panel.y) / (to - from);
    return { ...layout, height, yaxis: { ...layout.yaxis, range: [panel.y, to] }, annotations: layout.annotations.filter((annotation) => !annotation.clicktoshow) };
  };

  // The steps of a slider as a range of the page. Calls back with the frame's name.
  const addSlider = (chart, slider, choose) => {
    const name = (slider.currentvalue?.prefix ?? "step").replace(/: *$/, "");
    const output = element("output", {}, slider.steps[0].label);
    const range = element("input", { type: "range", min: 0, max: slider.steps.length - 1, value: 0, id: `${chart.id}-slider` });
    range.setAttribute("aria-valuetext", slider.steps[0].label);
    range.addEventListener("input", () => {
      const { label, args } = slider.steps[range.value];
      output.textContent = label;
      range.setAttribute("aria-valuetext", label);
      choose(args[0][0]);
    });
    const place = element("div", { className: "slider" }, element("label", { htmlFor: range.id }, name), output, range);
    chart.querySelector(".frame").after(place);
  };

  // Texts that plotly.js shows at a click on a point, "name: text", with a button for each, and one of them shown.
  // Gives a function that shows the text of a point.
  const addChoices = (chart, annotations) => {
    const shown = element("p", { className: "chosen" });
    shown.setAttribute("aria-live", "polite");
    const choices = annotations.map((annotation) => ({ annotation, button: element("button", { type: "button" }, annotation.text.split(":")[0]) }));
    const choose = (chosen) => {
      showTitle(shown, chosen.annotation.text);
      choices.forEach((choice) => choice.button.setAttribute("aria-pressed", String(choice === chosen)));
    };
    choices.forEach((choice) => choice.button.addEventListener("click", () => choose(choice)));
    const buttons = element("div", { className: "choices" }, ...choices.map(({ button }) => button));
    buttons.setAttribute("role", "group");
    buttons.setAttribute("aria-label", "Explain");
    chart.querySelector(".frame").after(buttons, shown);
    choose(choices.find(({ annotation }) => annotation.visible !== false) ?? choices[0]);
    return ({ x, y }) => {
      const clicked = choices.find(({ annotation }) => annotation.xclick === x && annotation.yclick === y);
      if (clicked) choose(clicked);
    };
  };

  // On a phone, the plot has only the numbers of its sentences.
  const listSentences = (chart, sentences) => {
    chart.querySelector(".sentences")?.remove();
    const items = sentences.map(({ text, color }) => element("li", { style: `color: ${color}` }, plain(text)));
    if (items.length > 0) chart.querySelector(".frame").after(element("ol", { className: "sentences" }, ...items));
  };

  // On a phone, switches between a chart that fits and one at full size that scrolls.
  const addSizeButton = (chart, paint) => {
    const button = element("button", { type: "button", className: "chart-size" }, "Full size");
    button.addEventListener("click", () => {
      button.textContent = chart.classList.toggle("full-size") ? "Fit to screen" : "Full size";
      // What scrolls must be reachable by keyboard.
      const frame = chart.querySelector(".frame");
      if (chart.classList.contains("full-size")) frame.tabIndex = 0;
      else frame.removeAttribute("tabindex");
      paint();
    });
    chart.append(button);
  };

  // Whether a chart has so many labels that a phone may not have room for all of them.
  const isDense = ({ data, layout: { annotations = [], yaxis } }) =>
    annotations.length > 6 || annotations.some(({ name }) => name === "label") || data.length > 7 || yaxis?.type === "category"
    || data.some(({ orientation, text, mode = "", y }) => (orientation === "h" && text) || mode.includes("text") || (Array.isArray(y) && typeof y[0] === "string"));

  // Applies a slider's step as plotly.js would: null removes an attribute, and only some lists merge item by item.
  const merge = (base, change, key) => {
    if (change === null || typeof change !== "object") return change ?? undefined;
    if (Array.isArray(change)) {
      return ["data", "annotations", "shapes"].includes(key) ? change.map((item, at) => merge(base?.[at], item)) : change;
    }
    const changed = Object.entries(change).map(([name, value]) => [name, merge(base?.[name], value, name)]);
    return { ...base, ...Object.fromEntries(changed) };
  };

  const draw = async (chart) => {
    const plot = chart.querySelector(".plot");
    const figure = JSON.parse(chart.querySelector('script[type="application/json"]').textContent);
    const Plotly = await window.plotlyFor(figure);
    const frames = new Map((figure.frames ?? []).map((frame) => [frame.name, frame]));
    const caption = element("figcaption");
    const annotations = figure.layout.annotations ?? [];
    const panels = annotations.filter((annotation) => annotation.clicktoshow);
    // Notes are placed for each step and each width, so such a chart is painted anew instead of animated.
    const hasNotes = annotations.some(({ name }) => name === "row");
    let step = null;
    let choose = () => {};

    const titleNow = () => frames.get(step)?.layout?.title?.text ?? figure.layout.title?.text ?? "";
    // A step may give the legend other rows, which moves the axes; only what is drawn after that stands where they say.
    // A step that the next one overtakes is refused without an error.
    const toStep = () => Plotly.animate(plot, [step], { mode: "immediate", frame: { duration: 0, redraw: true }, transition: { duration: 0 } })
      .then(() => Plotly.redraw(plot), (error) => { if (error) throw error; });
    const paint = async () => {
      if (!chart.isConnected) {
        narrow.removeEventListener("change", paint);
        return window.removeEventListener("themechange", paint);
      }
      const current = hasNotes && step !== null ? merge(figure, frames.get(step)) : figure;
      const { data, layout } = window.book.isDark() ? inDark(current) : current;
      const themed = (hasNotes ? [] : figure.frames ?? []).map((frame) => (window.book.isDark() ? inDark(frame) : frame));
      const bare = themed.map(({ layout: { title, height, margin, ...rest } = {}, ...frame }) => ({ ...frame, layout: rest }));
      // Drawn anew, since plotly.js writes into what it is given, and keeps frames of before.
      const copy = structuredClone({ data, layout: withoutControls(layout), frames: bare, config: { ...figure.config, ...config } });
      const isFitted = narrow.matches && !chart.classList.contains("full-size");
      listSentences(chart, isFitted ? window.phoneCharts.fitToPhone(copy, plot.clientWidth) : []);
      // A slide of the presenter view has more width than height to spare.
      const maxHeight = Number(getComputedStyle(chart).getPropertyValue("--max-plot-height")) || Infinity;
      copy.layout.height = Math.min(copy.layout.height, maxHeight);
      plot.style.height = `${copy.layout.height}px`;
      await Plotly.newPlot(plot, copy);
      if (isFitted) {
        window.phoneCharts.spreadLabels(plot);
        plot.on("plotly_afterplot", () => window.phoneCharts.spreadLabels(plot));
      }
      if (step !== null && !hasNotes) await toStep();
      // The frame's content may have changed its width, and book.js updates its shadows on scroll.
      plot.parentElement.dispatchEvent(new Event("scroll"));
      plot.on("plotly_click", ({ points }) => choose(points[0]));
    };

    if (isDense(figure)) addSizeButton(chart, paint);
    if (titleNow()) {
      showTitle(caption, titleNow());
      chart.prepend(caption);
    }
    await paint();
    if (figure.layout.sliders) {
      addSlider(chart, figure.layout.sliders[0], (frame) => {
        step = frame;
        if (hasNotes) paint();
        else toStep();
        showTitle(caption, titleNow());
        const text = frames.get(step)?.layout?.meta?.alt;
        if (text) plot.setAttribute("aria-label", text);
      });
    }
    if (panels.length > 0) choose = addChoices(chart, panels);
    window.addEventListener("themechange", paint);
    narrow.addEventListener("change", paint);
    // An episode moves a chart between columns of different widths.
    chart.addEventListener("move", paint);
    // A control replaces its chart at every move, and the window would keep each one alive.
    chart.addEventListener("discard", () => {
      window.removeEventListener("themechange", paint);
      narrow.removeEventListener("change", paint);
      Plotly.purge(plot);
    });
  };

  const tryDraw = async (chart) => {
    try {
      await draw(chart);
      chart.dataset.drawn = "true";
    } catch (error) {
      const plot = chart.querySelector(".plot");
      chart.dataset.failed = error.message;
      plot.textContent = "This chart could not be drawn: " + error.message;
      plot.classList.add("undrawn");
      chart.querySelector("details")?.setAttribute("open", "");
      window.book.report(error.message);
    }
  };

  const undrawn = "figure.chart:has(> script):not([data-drawn], [data-failed])";
  const maxBacklog = 5;
  let queue = Promise.resolve();
  let backlog = 0;

  // A cell can display hundreds of charts at once. Pausing between them lets the page handle a click on Stop.
  const drawInTurn = (chart) => {
    backlog++;
    queue = queue.then(async () => {
      if (backlog-- > maxBacklog) await new Promise((resolve) => setTimeout(resolve));
      if (chart.isConnected && chart.matches(undrawn)) await tryDraw(chart);
    });
    return queue;
  };

  // Draws what is in a place and not drawn yet. What is folded has no width to be drawn in.
  window.drawCharts = async (place) => {
    const charts = [place, ...place.querySelectorAll("figure.chart")].filter((chart) => chart.matches(undrawn));
    const folded = ".folded, .offstage, .deeper > details:not([open])";
    for (const chart of charts.filter((each) => !each.closest(folded))) await drawInTurn(chart);
  };
})();
