// The parts of a plotly.js figure that the phone layout reads or changes.

export interface Font {
  size?: number;
  color?: string;
}

export interface Axis {
  type?: string;
  title?: { text?: string; standoff?: number };
  tickvals?: unknown[];
  ticktext?: string[];
  [other: string]: unknown;
}

export interface Annotation {
  /** What a measured chart uses it for, such as "row" or "sentence". */
  name?: string;
  xshift?: number;
  yshift?: number;
  text?: string;
  x?: number;
  xref?: string;
  font?: Font;
  [other: string]: unknown;
}

export interface Shape {
  name?: string;
  xsizemode?: string;
  path?: string;
}

export interface Layout {
  height?: number;
  font?: Font;
  margin?: { l?: number; r?: number; t?: number; b?: number };
  showlegend?: boolean;
  legend?: { orientation?: string; title?: { text?: string; side?: string }; [other: string]: unknown };
  annotations?: Annotation[];
  shapes?: Shape[];
  xaxis?: Axis;
  yaxis?: Axis;
  [other: string]: unknown;
}

export interface Trace {
  type?: string;
  name?: string;
  mode?: string;
  showlegend?: boolean;
  x?: unknown;
  y?: unknown;
  text?: string | string[];
  textfont?: Font;
  colorbar?: Record<string, unknown>;
  [other: string]: unknown;
}

export interface Figure {
  data: Trace[];
  layout: Layout;
  /** The steps of a slider, each with only what differs between steps. */
  frames: { data?: Trace[]; layout?: Layout }[];
}
