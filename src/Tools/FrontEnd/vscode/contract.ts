// What the tool, the extension and its renderers tell each other. They ship in one package, so nothing has a version.
import type { CaretContext, PredictionAnswer, Queries } from "../contract";
import type { Feat } from "../shared/controls/feats";
import type { ControlState, Positions } from "../shared/controls/state";

// These two forms of an output are saved in notebooks, so they do have one. EditorPictures.cs says why they exist.
/** A Plotly figure. */
export const CHART_MIME_TYPE = "application/vnd.fundamentals.chart.v1+json";
/** An SVG as `base64`, and its `alt` text. */
export const DIAGRAM_MIME_TYPE = "application/vnd.fundamentals.diagram.v1+json";

/** The contents of course.json, which CourseOutline.cs writes. */
export interface Course {
  outline: Entry[];
  /** The short way in, which isn't part of the route. */
  tour: Entry;
  /** The chapters, the shop and the challenges, in reading order. */
  route: Entry[];
  /** An exercise's hints and solution as HTML, by the start of its check, such as `Chapter00.CatchUp.Check(`. */
  help: Record<string, string>;
  notebooks: Original[];
}

/** A notebook as it was published. The extension has the whole file in its folder "originals". */
export interface Original {
  /** Relative to the workspace. */
  path: string;
  /** A hash of its text, which a workspace's copy has in its metadata. */
  edition: string;
  firstLine: string;
  /** Its cells change nothing outside a simulation. */
  isRepeatable: boolean;
  cells: PublishedCell[];
}

/** A row of the course view. */
export interface Entry {
  title: string;
  /** Relative to the workspace. A group has none. */
  path: string | null;
  heading: string | null;
  /** The ID under which it's saved when solved. */
  exercise: string | null;
  /** The start of the exercise's check. Unlike its heading, this is the same in every release. */
  check: string | null;
  /** An exercise under "Going deeper", or a chapter that Continue skips. */
  isOptional: boolean;
  /** The sets of exercises that earned the chapter's tick in a release. */
  earlierTicks?: string[][];
  /** The games of the core path. */
  rounds?: Round[];
  /** The book can play the chapter one round at a time. */
  hasEpisode?: boolean;
  children: Entry[];
}

export interface Round {
  /** The ID of the game's cell. */
  cell: string;
  title: string;
}

export interface PublishedCell {
  key: string;
  code: string;
  /** The earlier cells whose variables it changed, if that was recorded. */
  mutates: string[] | null;
  isGame?: boolean;
}

/** The contents of programs.json: the full paths of the programs that wrote the package. */
export interface Programs {
  dotnet: string;
  tool: string;
  /** The tool's project file, or null if the tool is installed instead of cloned. */
  project: string | null;
}

export interface EditorQueries extends Queries {
  /** `sources` is a folder with the libraries' code, and `cell` an index among the code cells. */
  define: {
    input: CaretContext & { sources: string | null };
    output: { cell: number | null; file: string | null; line: number; column: number } | null;
  };
  format: { input: { code: string }; output: { from: number; to: number; text: string }[] };
  /** Each fix would make the unknown name at the position known. */
  findUsings: { input: CaretContext; output: UsingFix[] };
}

/** A using directive to insert above a line, which counts from 0. */
export interface UsingFix {
  directive: string;
  line: number;
}

/** A Markdown cell's renderer to the extension. `key` is the cell's ID. */
export type TextRequest = { key: string } & (
  | { type: "load" }
  /** Without a guess, the extension asks for one. */
  | { type: "guess"; guess?: string }
  | { type: "explain" }
  | { type: "pick"; revision: string; picks: number[] }
  | { type: "link"; href: string; text: string });

export interface Prediction {
  answer: PredictionAnswer;
  choices: string[];
  /** The reader's guess. */
  saved?: string;
}

/** In a closed explanation, the first text is "offered" by a button, and the others are hidden. */
export type ExplanationState = "open" | "offered" | "hidden";

/** The extension to the renderer: what to add to a Markdown cell. Other people's notebooks never get this. */
export interface TextState {
  key: string;
  /** The prediction that the cell asks for. */
  prediction?: Prediction;
  /** The cell explains a prediction that has been answered, or whose experiment has run. */
  isRevealed: boolean;
  /** That prediction, if this is the first text below its result. */
  verdict?: Required<Prediction>;
  /** The ID of that result, right after the reader's guess. */
  scrollTo?: string;
  /** Only a text that explains a game has this. */
  explanation?: ExplanationState | undefined;
  /** The options that were tried, by the question's revision. */
  picks: Record<string, number[]>;
  /** It follows a prediction in a lesson, whose text has no fold of its own. */
  needsAnswerFold?: boolean;
  /** A lesson's exercise has no `html`, because its hints and solution are in the text. */
  help?: { html: string | undefined; minutes?: number };
}

/** The extension to the same renderer: the keys of the cells of an explanation that has just been opened. */
export interface OpenExplanation {
  explained: string[];
}

/** The extension to the same renderer: the IDs of all the outputs that belong to closed explanations. */
export interface HideOutputs {
  hidden: string[];
  /** Those that a lesson was saved with, and that answer an open prediction. */
  unanswered: string[];
}

/** That renderer to the extension: it's in a new frame, which knows nothing about the notebook yet. */
export interface FrameStarted {
  type: "started";
}

/** The extension to the same renderer: a check has run, and these consecutive outputs are its result. */
export interface ShowVerdict {
  outputIds: string[];
  /** The last of them, for a screen reader. */
  text: string;
}

/** The extension to the same renderer: a round's design has run, and the panel in this output judges it. */
export interface ShowControls {
  controlsOf: string;
}

/** The extension to the same renderer: the notebook has opened at its top, and starts with the game in this output. */
export interface ShowOpener {
  opener: string;
}

/** A result that is out of date: its cell's key, and the ID of its first output. */
export interface StaleResult {
  key: string;
  outputId: string;
}

/** The extension to the same renderer: all of the notebook's results that are out of date. */
export interface ShowStale {
  stale: StaleResult[];
}

/** That renderer to the extension. It gets those results when it starts, and the reader can ask to update one. */
export type StaleRequest = FrameStarted | { type: "update"; cell: string };

/** The buttons and folds of one Markdown cell. */
export interface Menu {
  key: string;
  title: string;
  labels: string[];
}

/** The extension to the same renderer. `list` asks for the menu of the first of these cells that has one. */
export type KeyboardMessage = { type: "list"; keys: string[] } | { type: "press"; key: string; label: string };

/** That renderer to the extension. `announce` has a text for a screen reader. */
export type KeyboardRequest = { type: "offer"; menu?: Menu } | { type: "announce"; text: string };

/** Which panel of controls: its cell's key, and its position among that cell's panels. */
export type PanelKey = [cell: string, panel: number];

/** A panel's renderer to the extension. An output that was loaded from the file has no key, and is found by its hash. */
export type ControlRequest =
  | { type: "move"; id: number; key: PanelKey | undefined; hash: string; positions: Positions }
  | { type: "compare"; id: number; key: PanelKey | undefined; hash: string }
  /** Asks for a round's saved feats, after adding one if there is any. */
  | { type: "feats"; id: number; key: PanelKey | undefined; hash: string; feat: Feat | undefined }
  | { type: "next"; key: PanelKey | undefined; hash: string }
  | { type: "stop" }
  | { type: "won"; cell: string };

/** The extension to the renderer: the keys of a cell that was edited, and of those below it. */
export interface CodeEdited {
  type: "edited";
  cells: string[];
}

export type ControlResponse = { id: number } & (
  /** A cell that ran ahead of the reader still shows its saved panel, which learns its key here. */
  | { type: "moved"; state: ControlState; key: PanelKey }
  | { type: "feats"; feats: Feat[]; hasNextRound: boolean }
  | { type: "failed"; message: string }
  | { type: "compared"; isEdited: boolean }
  /** The cell has to run first, which will render the panel again under this key. */
  | { type: "running"; key: PanelKey }
  /** It has run, and the newest positions can be sent. */
  | { type: "ready" });
