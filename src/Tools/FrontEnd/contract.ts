// Everything that the page generator, the page and the engine tell each other. VS Code shares the engine's part.
// The page never parses C# or English.
import type { Positions } from "./shared/controls/state";

/** Raise this, and PageData.ContractVersion in C#, for a change that an older page or engine would misread. */
export const CONTRACT_VERSION = 1;

/** The ID of the edition that this script belongs to. Edition.cs stamps it into cells.js and the engine's worker.js. */
export const scriptEdition = (): string | undefined => (globalThis as { bookEdition?: string }).bookEdition;

export const EDITION_MISMATCH = "The book has been updated since this page was opened. Reload the page to run cells.";

// `serve` to a page that it sent while it was building the book

/** The contents of /serve/status.json. The build is still running while `edition` and `error` are both null. */
export interface BuildStatus {
  version: 1;
  /** Differs for every start of `serve`. */
  build: string;
  /** The ID of the finished book. */
  edition: string | null;
  /** Why the build failed, as plain text. */
  error: string | null;
}

// The generator to the service worker

/** The contents of assets/edition.json. */
export interface Manifest {
  version: 1;
  id: string;
  /** Each file's SHA-256 hash in hex, by its path within the book. */
  files: Record<string, string>;
}

// The page and the service worker

/** The service worker replies to each request with an OfflineStatus, on the port that comes with it. */
export type OfflineRequest =
  /** Serve this tab and its workers from this edition only. */
  | { type: "pin"; edition: string }
  /** Look for a newer edition. */
  | { type: "check" }
  /** Download only the files whose paths start with one of these. */
  | { type: "cache"; prefixes: string[] }
  /** Download the whole book, and later editions too. */
  | { type: "save" };

/** Also sent to every tab when a download ends. */
export interface OfflineStatus {
  /** The edition that the server had when it was last reachable. */
  latest: string | undefined;
  /** The newest edition that is completely cached. */
  saved: string | undefined;
  /** The reader has run a cell, so editions are downloaded for offline use. */
  savesEditions: boolean;
}

// The generator to the page

/** The JSON in a live page's `#page-data` element. */
export interface PageData {
  /** Identifies this build of the book. It changes whenever any file does. */
  edition: string;
  version: number;
  /** The page's path within the book, such as `07-consensus.html`. */
  page: string;
  cells: CellData[];
  /** The cells are exactly those of one of the course's chapters, so they may run before the reader asks. */
  isCourseCode?: boolean;
  /** The address of each game's recorded moves, by its cell's key. See live/recordings.ts. */
  recordings?: Record<string, string>;
}

export interface CellData {
  /** The cell's ID in the notebook. */
  key: string;
  /** Changes whenever the book's code for this cell does. */
  hash: string;
  symbols: CellSymbols;
  /** It does nothing but import the course's setup.csx, so it may run before the reader asks. */
  isSetup: boolean;
  /** Earlier cells whose variables this one changed in the published run. Absent if that wasn't recorded. */
  mutates?: string[];
}

/** What a cell declares and uses, according to Roslyn. It depends only on the cell's own code. */
export interface CellSymbols {
  /** A hash of the code without its comments. Results that were saved by a release don't have it. */
  fingerprint?: string | undefined;
  declares: Declaration[];
  /** Names that the cell mentions but doesn't define. They come from earlier cells or from libraries. */
  uses: string[];
  /** Namespaces that it imports for all later cells. */
  usings: string[];
  /** It affects later cells that don't name it, as `#!import` and extension methods do. */
  isGlobal: boolean;
  /** It can see every earlier cell, as `#!who` does. */
  usesEverything: boolean;
  /** It changes state outside the notebook's variables, such as a file or a library's static property. */
  hasSideEffects: boolean;
}

export interface Declaration {
  name: string;
  /** A variable hides earlier declarations of its name. Functions and generic types can overload them. */
  kind: "variable" | "function" | "type";
  /** It is a variable other than a constant, or a type with static fields. */
  hasState: boolean;
  /** Top-level names that the declaration mentions, including those in the same cell. */
  uses: string[];
  hasSideEffects: boolean;
}

/** The JSON in the `#work-data` element of every notebook's page, live or not. */
export interface WorkData {
  /** The page has a chapter's solutions, which don't count as progress. */
  isSolutions: boolean;
  /** Reading the page leaves the bookmark where it is. */
  isDetour?: boolean;
  exercises: ExerciseSummary[];
  /** The sets of exercises that earned the chapter's tick in a release. */
  earlierTicks?: string[][];
  tasks: TaskData[];
  /** The cell that lists the solved exercises, and what its output calls the chapter. */
  progress?: { cell: string; title: string };
  /** In a challenge, the key of the cell with the reader's node. The exercises are the stages that check it. */
  node?: string;
}

export interface ExerciseSummary {
  /** Its number, such as `7.1`, or `C4.1` for stage 4.1 of a challenge. */
  id: string;
  title: string;
  /** The ID of its heading. */
  anchor: string;
  /** The key of the cell that checks it. */
  cell: string;
  /** It's under "Going deeper". */
  isOptional?: boolean;
}

/** An open-ended task, which gets an empty cell. */
export interface TaskData {
  /** The key of the empty cell. */
  key: string;
  /** The ID of its heading. */
  anchor: string;
  /** The key of the Markdown cell that describes it. */
  cell: string;
  /** How many lines of that cell come before the empty cell. */
  endLine: number;
}

/** The JSON in a prediction form's `data-answer` attribute. It has either a choice or a number. */
export interface PredictionAnswer {
  /** The exact question that is judged, which may be one part of what the text asks. */
  question?: string;
  choice?: string;
  number?: number;
  /** How far a guess may be from the number. Default: 0. */
  tolerance?: number;
  unit?: string;
}

/** The JSON in a multiple-choice question's `data-question` attribute. */
export interface QuestionData {
  /** The ID of its Markdown cell. */
  key: string;
  /** A hash that changes when an option's text or the right option does. */
  revision: string;
  /** The index of the right option. */
  right: number;
}

/** The JSON in the `#review-data` element of the review's page and the front page. */
export interface ReviewData {
  /** The book has a service worker. */
  isLive: boolean;
  /** Only those that have questions. */
  chapters: ReviewChapter[];
}

export interface ReviewChapter {
  /** Its URL relative to the book. */
  page: string;
  title: string;
  /** The key of each question. */
  questions: string[];
}

// The page to the engine

export interface StartMessage {
  type: "start";
  version?: number;
  /** The engine refuses to start if this differs from its own edition. */
  edition?: string;
  /** The text of the last `progress` message from an earlier engine. */
  progress?: string | null;
}

/** Runs a cell. The engine keeps the cells that it has run on a stack, and each sees the ones below it. */
export interface RunMessage {
  type: "run";
  /** Any number; it is repeated in the responses. */
  run: number;
  /** What errors call the cell. */
  name: string;
  code: string;
  /** How many cells to keep on the stack first. Default: all. */
  keep?: number;
  /** Namespaces imported by the cells above, whether or not they have run. */
  usings?: string[];
  /** Stack positions of the cells whose variables should be checked for changes. */
  watch?: number[];
}

/** Calls the function behind a cell's controls. The `answer` is a new `<control-panel>` as HTML. */
export interface MoveMessage {
  type: "move";
  id: number;
  /** One of the `controls` of a run. */
  control: string;
  positions: Positions;
}

/** Questions that the engine answers without running anything, by name. */
export interface Queries {
  analyze: { input: { code: string }; output: CellSymbols };
  /**
   * Compiles one more of the cells above, and says whether all are ready. Without it, the queries below compile them
   * all at once. Diagnostics need more steps than the others.
   */
  prepare: { input: { above: string[]; forDiagnostics?: boolean }; output: boolean };
  diagnose: { input: CellContext; output: CellDiagnostic[] };
  complete: { input: CaretContext & { withHelp?: boolean }; output: Suggestions | null };
  hover: { input: CaretContext; output: HoverHelp | null };
  signatures: { input: CaretContext; output: SignatureHelp | null };
}

/** A cell's code and the current code of every cell above it, whether or not they have run. */
export interface CellContext {
  above: string[];
  code: string;
}

export interface CaretContext extends CellContext {
  /** An index into `code`, as are `from` and `to` in the answers. */
  position: number;
}

export interface CellDiagnostic {
  from: number;
  to: number;
  severity: "error" | "warning";
  /** Such as CS0103. Empty for a problem with a directive. */
  id: string;
  message: string;
}

/** Candidates for the word that starts at `from`. If it has a first letter, only those that start with it. */
export interface Suggestions {
  from: number;
  items: {
    label: string;
    kind: "variable" | "parameter" | "constant" | "property" | "method" | "type" | "namespace" | "keyword";
    /** Set for members such as `Equals`, which belong at the end of the list. */
    isBoilerplate?: boolean;
    /** With `withHelp`, a method's required parameters, such as "(to, body, …)". */
    parameters?: string;
    /** With `withHelp`, the first overload of a name from any library but .NET's. */
    symbol?: SymbolHelp;
  }[];
}

export interface HoverHelp {
  from: number;
  to: number;
  symbol: SymbolHelp;
  /** A sentence that names the symbol's library, or says that the notebook defines it. */
  origin?: string | null;
}

export interface SignatureHelp {
  /** The call's opening parenthesis. */
  from: number;
  /** Best match first. */
  overloads: SymbolHelp[];
}

export interface SymbolHelp {
  signature: string;
  /** Its own documentation ID, then those that it inherits from. The worker looks them up to fill in the summaries. */
  documentationIds: string[];
  summary: string | null;
  /** The parameter whose argument is being typed, and where it is in `signature`. */
  parameter: { name: string; from: number; to: number; summary?: string | null } | null;
}

export interface QueryMessage<Name extends keyof Queries = keyof Queries> {
  type: "query";
  id: number;
  name: Name;
  input: Queries[Name]["input"];
}

export type PageMessage = StartMessage | RunMessage | MoveMessage | QueryMessage;

// The engine to the page

export interface RunResult {
  ok: boolean;
  /** Why the cell can't run in a browser. */
  unsupported?: string | undefined;
  milliseconds: number;
  /** The watched stack positions whose variables changed, or may have. */
  mutated: number[];
  /** The ID of each `Interact` that the cell called, in order. */
  controls?: string[];
}

export type EngineMessage =
  | { type: "loading"; loaded: number; total: number }
  | { type: "ready"; version: number; edition?: string }
  /** One output as HTML. It isn't sanitized, so the page's content security policy must block scripts. */
  | { type: "output"; run: number; html: string; id?: string }
  | { type: "update"; id: string; html: string }
  | { type: "clear" }
  /** How far the running cell has got, as plain text that is shown but never saved. Null takes it away. */
  | { type: "status"; text: string | null }
  | ({ type: "done"; run: number } & RunResult)
  | { type: "answer"; id: number; output: Queries[keyof Queries]["output"] | string }
  /** A query failed, but the engine is still usable. */
  | { type: "refused"; id: number; message: string }
  /** The contents of the progress file, after an exercise was solved. */
  | { type: "progress"; text: string }
  /** The engine didn't start, or has exited. */
  | { type: "failed"; message: string };
