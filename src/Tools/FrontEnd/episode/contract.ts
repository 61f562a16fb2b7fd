// The JSON in a chapter's `#episode-data` element, which EpisodeData.cs writes. docs/episodes.md explains the words.
import type { Positions } from "../shared/controls/state";

export interface EpisodeData {
  title: string;
  /** The chapter's number and title. */
  chapter: string;
  /** In order, without the finish. */
  screens: Screen[];
  next?: { title: string; address: string };
}

export interface Screen {
  /** Its name in the page's address. */
  id: string;
  kind: "round" | "fix" | "picture" | "work";
  /** The key of the cell that it shows. */
  cell: string;
  title: string;
  /** The label of the button that leads on. */
  next: string;
  story: Html;
  lesson: Html;
  hint?: Html;
  takeaway?: Html;
  checks?: Html;
  listings: Html;
  misses: NearMiss[];
  /** The setting that wins. An attack has none, and controls that it leaves out stay at their start. */
  goal?: Positions;
  fix?: Fix;
}

export interface Fix {
  /** The key of the cell to edit. */
  cell: string;
  /** The index of the first character that has to change. */
  start: number;
  /** That cell's code, fixed. */
  answer: string;
}

export interface NearMiss {
  /** The values that each named part of a move may have. */
  when: Record<string, string[]>;
  say: Html;
}

/** The book's generator has sanitized it. */
export type Html = string;
