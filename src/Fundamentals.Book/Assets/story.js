"use strict";
// Tells a space-time diagram event by event: what is still to come is covered, and of whoever acts, the messages are marked
// that it can know of: those that reached it, and what their senders knew (Lamport's "happened before").
(() => {
  const { element, plain } = window.book;
  const speeds = { slow: 3200, normal: 1600, fast: 700 };

  const isOfMessages = (trace) => trace.marker?.angleref && trace.hovertext;

  // The messages, as the picture has them: a line each, whose text says "from → to", the body, and what became of it.
  const flightsOf = ({ data }) => data.filter(isOfMessages).flatMap((trace) => {
    const flights = [];
    trace.hovertext.forEach((text, i) => {
      if (text && !trace.hovertext[i - 1]) flights.push({ text, x0: trace.x[i], y0: trace.y[i] });
      if (text) Object.assign(flights.at(-1), { x1: trace.x[i], y1: trace.y[i] });
    });
    return flights.map(({ text, ...way }) => {
      const lines = text.split("<br>").map(plain);
      const [from, to] = lines[0].split(" → ");
      const [, sentAt, end] = /sent at (.*?), (.*)$/.exec(lines.at(-1));
      const arrivesAt = /^arrives at (.*)$/.exec(end)?.[1];
      return { ...way, from, to, sentAt, arrivesAt, end, body: lines.slice(1, -1).join(" ") };
    });
  });

  // Notes, timers and calls that time out: "ann, note at 4 ms:" and what.
  const marksOf = ({ data }) => data.filter((trace) => ["note", "timer", "timeout"].includes(trace.name) && trace.hovertext).flatMap((trace) =>
    trace.hovertext.map((text, i) => {
      const [what, detail] = text.split(":<br>").map(plain);
      const [, who, kind, at] = /^(.*), (.*?) at (.*)$/.exec(what);
      const deed = { note: "logs", timer: "handles a timer", timeout: "times out" }[kind];
      return { x: trace.x[i], y: trace.y[i], at, who, text: `${who} ${deed}: ${detail}` };
    }));

  // What one node or client does at one moment is one step.
  const stepsOf = (figure, flights) => {
    const events = [
      ...flights.filter((flight) => flight.arrivesAt).map((flight) => ({ x: flight.x1, y: flight.y1, at: flight.arrivesAt, who: flight.to, text: `${flight.to} receives ${flight.body} from ${flight.from}` })),
      ...marksOf(figure),
      ...flights.map((flight) => ({ x: flight.x0, y: flight.y0, at: flight.sentAt, who: flight.from, text: `${flight.from} → ${flight.to}: ${flight.body}${flight.arrivesAt ? "" : ` (${flight.end})`}` })),
    ];
    const steps = new Map();
    for (const { text, ...event } of events.sort((a, b) => a.x - b.x)) {
      const key = `${event.x} ${event.y}`;
      if (!steps.has(key)) steps.set(key, { ...event, texts: [] });
      steps.get(key).texts.push(text);
    }
    return [...steps.values()];
  };

  const pastOf = (flights, { x, y }, past = new Set()) => {
    for (const flight of flights) {
      if (!flight.arrivesAt || flight.y1 !== y || flight.x1 > x || past.has(flight)) continue;
      past.add(flight);
      pastOf(flights, { x: flight.x0, y: flight.y0 }, past);
    }
    return past;
  };

  // Draws over the plot: marks on the messages of a past, and a cover on what is to come.
  const drawOver = (plot, layer, step, past) => {
    const { xaxis, yaxis } = plot._fullLayout;
    const [px, py] = [(x) => xaxis._offset + xaxis.d2p(x), (y) => yaxis._offset + yaxis.d2p(y)];
    const lines = [...past].map(({ x0, y0, x1, y1 }) => `M${px(x0)} ${py(y0)}L${px(x1)} ${py(y1)}`).join("");
    layer.querySelector("path").setAttribute("d", lines);
    const left = Math.min(px(step.x) + 7, xaxis._offset + xaxis._length);
    Object.assign(layer.querySelector(".future").style, {
      left: `${left}px`, width: `${xaxis._offset + xaxis._length - left}px`, top: `${yaxis._offset}px`, height: `${yaxis._length}px`,
    });
  };

  /**
   * Adds to a chart what tells its story, if it is a space-time diagram.
   * @returns {(() => void) | undefined} To be called each time that the plot has been drawn.
   */
  window.tellStory = (chart, figure) => {
    if (figure.layout.sliders || !figure.data.some(isOfMessages)) return undefined;
    const plot = chart.querySelector(".plot");
    // Read when somebody wants to be told: a long story takes a while to read, and a page has many.
    let flights = null;
    let steps = null;
    const layer = element("div", { className: "told", hidden: true, ariaHidden: "true" });
    layer.innerHTML = '<svg><path></path></svg><div class="future"></div>';
    const text = element("p", {});
    text.setAttribute("aria-live", "polite");
    let now = -1;
    let timer = null;

    const draw = () => {
      layer.hidden = now < 0;
      if (now < 0) return;
      plot.querySelector(".svg-container").append(layer);
      drawOver(plot, layer, steps[now], pastOf(flights, steps[now]));
    };
    // Before the first step and after the last there is the whole picture.
    const go = (by) => {
      flights ??= flightsOf(figure);
      steps ??= stepsOf(figure, flights);
      now = (now + 1 + by + steps.length + 1) % (steps.length + 1) - 1;
      const step = steps[now];
      if (!step) text.replaceChildren("Showing all events.");
      else text.replaceChildren(element("strong", {}, step.at), ` ${step.texts.join("; ")}. `, element("span", {}, `Highlighted: the messages that could have influenced ${step.who}.`));
      draw();
    };
    const pause = () => {
      clearInterval(timer);
      timer = null;
      play.textContent = "Play";
    };
    const start = () => {
      const next = () => { go(1); if (now < 0) pause(); };
      next();
      timer = setInterval(next, speeds[speed.value]);
      play.textContent = "Pause";
    };
    const button = (name, act) => {
      const made = element("button", { type: "button" }, name);
      made.addEventListener("click", act);
      return made;
    };
    const play = button("Play", () => (timer ? pause() : start()));
    const move = (by) => { pause(); go(by); };
    const speed = element("select", {}, ...Object.keys(speeds).map((name) => element("option", { selected: name === "normal" }, name)));
    speed.setAttribute("aria-label", "Speed");
    speed.addEventListener("change", () => { if (timer) { pause(); start(); } });
    const controls = element("div", { className: "story" }, button("Back", () => move(-1)), play, button("Forward", () => move(1)), speed, text);
    controls.setAttribute("role", "group");
    controls.setAttribute("aria-label", "Step through the diagram");
    controls.addEventListener("keydown", (event) => {
      const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (!by || event.target === speed) return;
      event.preventDefault();
      move(by);
    });
    chart.querySelector(".frame").after(controls);
    return () => { plot.on("plotly_afterplot", draw); draw(); };
  };
})();
