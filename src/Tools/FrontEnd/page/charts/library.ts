// Pages load the subset of plotly.js that the chapters use. All of it is downloaded only when a chart needs more.

interface Traces {
  data?: { type?: string }[];
  frames?: Traces[];
}

interface Plotly {
  /** Only the subset has this. */
  traceTypes?: string[];
}

declare global {
  interface Window {
    Plotly?: Plotly;
    /** Gets a plotly.js that can draw the figure. */
    plotlyFor(figure: Traces): Promise<Plotly>;
  }
}

function canDraw(plotly: Plotly, figure: Traces): boolean {
  const { traceTypes } = plotly;
  return !traceTypes || [figure, ...figure.frames ?? []].flatMap(({ data }) => data ?? []).every((trace) =>
    traceTypes.includes(trace.type ?? "scatter") && !Object.keys(trace).some((key) => /^(transforms|.calendar)$/.test(key)));
}

/** Creates `window.plotlyFor` from a function that loads all of plotly.js. */
export function plotlyFrom(loadAll: () => Promise<void>): Window["plotlyFor"] {
  let fullLibrary: Promise<void> | undefined;
  return async (figure) => {
    if (window.Plotly && canDraw(window.Plotly, figure)) return window.Plotly;
    try {
      await (fullLibrary ??= loadAll());
    } catch (error) {
      // The network may be back by the next chart.
      fullLibrary = undefined;
      throw error;
    }
    return window.Plotly!;
  };
}
