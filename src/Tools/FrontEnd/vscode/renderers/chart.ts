// Draws Plotly figures without a network, and controls, which may hold some. The course's own go through charts.js.
import type { ActivationFunction } from "vscode-notebook-renderer";
import { element } from "../../dom";
import { plotlyFrom } from "../../page/charts/library";
import { addPhoneCharts } from "../../page/charts/setup";
import { CONTROLS_MIME_TYPE } from "../../shared/controls/state";
import { DIAGRAM_MIME_TYPE } from "../contract";
import { fetchText, loaderOf } from "./loading";
import { Panels } from "./panels";
import { isDark, loadStyles } from "./styles";

interface Figure {
  layout?: { meta?: { alt?: string } };
}

interface Diagram {
  base64: string;
  alt: string;
}

const addScript = (src: string): Promise<void> => new Promise((resolve, reject) =>
  document.head.append(element("script", { src, onload: () => resolve(), onerror: reject })));

const loadPlotlySubset = loaderOf("plotly-subset.js", addScript);
const loadCharts = loaderOf("charts.js", addScript);
const loadDarkColors = loaderOf("dark-colors.json", async (url) =>
  document.head.append(element("script", { type: "application/json", id: "dark-colors" }, await fetchText(url))));

/** charts.js reads the colors as it starts. */
const loadFiles = (): Promise<unknown> =>
  Promise.all([loadStyles(), loadPlotlySubset(), loadDarkColors().then(loadCharts)]);

export const activate: ActivationFunction = (context) => {
  const plain = (html: string): string => new DOMParser().parseFromString(html, "text/html").body.textContent;
  Object.assign(window, { book: { element, plain, isDark, report: console.error } });
  window.plotlyFor = plotlyFrom(loaderOf("plotly.js", addScript));
  addPhoneCharts();
  announceThemeChanges();
  const panels = new Panels(context, chartOf);
  return {
    async renderOutputItem(item, place, signal) {
      // VS Code activates a renderer only once, so a failure there would last until the tab closes.
      await loadFiles();
      if (signal.aborted) return;
      if (item.mime === CONTROLS_MIME_TYPE) return panels.render(item, place);
      if (item.mime === DIAGRAM_MIME_TYPE) return place.replaceChildren(diagramOf(item.json() as Diagram));
      const figure = item.json() as Figure;
      if (figure.layout?.meta?.alt === undefined) {
        // VS Code sends us every notebook's figures, and other people's keep their own look.
        const plot = element("div", { className: "plot", role: "img", ariaLabel: "Chart" });
        place.replaceChildren(plot);
        const plotly = await window.plotlyFor(figure as never) as { newPlot(place: Element, figure: Figure): Promise<unknown> };
        return void await plotly.newPlot(plot, figure);
      }
      place.replaceChildren(chartOf(item.text()));
      await window.drawCharts!(place);
    },
  };
};

function diagramOf({ base64, alt }: Diagram): HTMLElement {
  const view = document.createElement("diagram-view");
  view.append(element("img", { src: `data:image/svg+xml;base64,${base64}`, alt }));
  return view;
}

let chartCount = 0;

function chartOf(json: string): HTMLElement {
  const plot = element("div", { className: "plot", role: "img", ariaLabel: (JSON.parse(json) as Figure).layout?.meta?.alt ?? "Chart" });
  return element("figure", { className: "chart", id: `chart-${++chartCount}` },
    element("div", { className: "frame" }, plot), element("script", { type: "application/json" }, json));
}

function announceThemeChanges(): void {
  let wasDark = isDark();
  new MutationObserver(() => {
    if (wasDark === isDark()) return;
    wasDark = isDark();
    window.dispatchEvent(new Event("themechange"));
  }).observe(document.body, { attributeFilter: ["class"] });
}
