// What the tool, the extension and its renderers tell each other. They ship in one package, so nothing has a version.
import type { PredictionAnswer } from "../contract";
import type { ControlState, Positions } from "../shared/controls/state";

/** The contents of course.json, which CourseOutline.cs writes. */
export interface Course {
  outline: Entry[];
  /** An exercise's hints and solution as HTML, by the start of its check, such as `Chapter00.CatchUp.Check(`. */
  help: Record<string, string>;
  /** The published code, by the notebook's first line, which a renamed copy still has. */
  notebooks: Record<string, PublishedCell[]>;
}

/** A row of the course view. */
export interface Entry {
  title: string;
  /** Relative to the workspace. A group has none. */
  path: string | null;
  heading: string | null;
  /** The ID under which it's saved when solved. */
  exercise: string | null;
  children: Entry[];
}

export interface PublishedCell {
  key: string;
  code: string;
  /** The earlier cells whose variables it changed, if that was recorded. */
  mutates: string[] | null;
}

/** The contents of programs.json: the full paths of the programs that wrote the package. */
export interface Programs {
  dotnet: string;
  tool: string;
}

/** A Markdown cell's renderer to the extension. `key` is the cell's ID. */
export type TextRequest = { key: string } & (
  | { type: "load" }
  /** Without a guess, the extension asks for one. */
  | { type: "guess"; guess?: string }
  | { type: "pick"; revision: string; picks: number[] }
  | { type: "link"; href: string; text: string });

/** The extension to the renderer: what to add to a Markdown cell. Other people's notebooks never get this. */
export interface TextState {
  key: string;
  prediction?: { answer: PredictionAnswer; choices: string[]; saved?: string };
  /** The cell explains a prediction that has been answered. */
  isRevealed: boolean;
  /** The options that were tried, by the question's revision. */
  picks: Record<string, number[]>;
  help?: { html: string; minutes?: number };
}

/** Which panel of controls: its cell's key, and its position among that cell's panels. */
export type PanelKey = [cell: string, panel: number];

/** A panel's renderer to the extension. An output that was loaded from the file has no key, and is found by its hash. */
export type ControlRequest =
  | { type: "move"; id: number; key: PanelKey | undefined; hash: string; positions: Positions }
  | { type: "stop" };

/** The extension to the renderer: the keys of a cell that was edited, and of those below it. */
export interface CodeEdited {
  type: "edited";
  cells: string[];
}

export type ControlResponse = { id: number } & (
  | { type: "moved"; state: ControlState }
  | { type: "failed"; message: string }
  /** The cell has to run first, which will render the panel again under this key. */
  | { type: "running"; key: PanelKey }
  /** It has run, and the newest positions can be sent. */
  | { type: "ready" });
