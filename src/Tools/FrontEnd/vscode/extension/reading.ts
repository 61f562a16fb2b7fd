// Follows the reader through the chapters, to know where Continue leads.
import type { Memento } from "vscode";
import { nextPage } from "../../saved-work/data/next-page";
import type { Entry } from "../contract";

export interface Bookmark {
  /** The notebook's full path. In earlier releases, it could be any notebook. */
  path: string;
  title: string;
  cell: number;
  /** The reader has reached the end of the core path. Earlier releases didn't record it, and ignore it. */
  isPastCore?: boolean;
}

/** The chapters and challenges in the reader's workspace. */
export interface Route {
  entries: Entry[];
  /** It leads to the entries, but none of them leads to it. */
  tour: Entry;
  fullPathOf: (entry: Entry) => string;
  isTicked: (entry: Entry) => boolean;
}

/** What an editor shows of a notebook. The numbers count cells from 0, and a range excludes its end. */
export interface View {
  path: string;
  ranges: { start: number; end: number }[];
  cellCount: number;
  /** The cell with the heading "Going deeper". */
  deeper: number | undefined;
}

const isChallenge = ({ path }: Entry): boolean => path!.startsWith("challenges/");
const halfReadKey = (chapter: Entry): string => `half-read ${chapter.path}`;

export class Reading {
  constructor(private readonly state: Memento, private readonly route: Route) {
    // An earlier release may have ticked the chapter that the reader is still in.
    const { current, bookmark } = this;
    const isFromEarlierRelease = bookmark?.isPastCore === undefined;
    if (current && isFromEarlierRelease && !isChallenge(current)) void state.update(halfReadKey(current), true);
  }

  get bookmark(): Bookmark | undefined {
    return this.state.get("bookmark");
  }

  /** The chapter, challenge or tour with the bookmark. */
  get current(): Entry | undefined {
    return this.#entryAt(this.bookmark?.path);
  }

  /** Where Continue leads instead of to the bookmark, once the reader is ready to move on. */
  get next(): Entry | undefined {
    const { current, bookmark } = this;
    if (!current) return undefined;
    // A challenge has no core path, and ends with its last stage.
    const movesOn = isChallenge(current) ? this.route.isTicked(current) : bookmark?.isPastCore;
    const isFinished = (entry: Entry): boolean => this.route.isTicked(entry) && !this.isHalfRead(entry);
    return movesOn ? nextPage(this.#pages, current, isFinished) : undefined;
  }

  /** Says whether the reader has started a chapter, and never reached the end of its core path. */
  isHalfRead(chapter: Entry): boolean {
    return this.state.get(halfReadKey(chapter), false);
  }

  /** Moves the bookmark to what an editor shows, if that's on the route. Returns whether Continue may have changed. */
  follow({ path, ranges, cellCount, deeper }: View): boolean {
    const chapter = this.#entryAt(path);
    if (!chapter || !ranges[0]) return false;
    const isTour = chapter === this.route.tour;
    const hasPlaceInCourse = this.current !== undefined && this.current !== this.route.tour;
    if (isTour && hasPlaceInCourse) return false;

    const previous = this.bookmark?.path === path ? this.bookmark : undefined;
    const cell = ranges[0].start;
    const showsLastCell = ranges.some(({ end }) => end === cellCount);
    let isPastCore = isTour && showsLastCell;
    if (deeper !== undefined) {
      const showsEnd = ranges.some(({ start, end }) => start <= deeper && deeper < end);
      this.#noteVisit(chapter, showsEnd || showsLastCell);
      // A link can lead into an optional section from anywhere, so being there isn't enough.
      isPastCore = showsEnd || (cell > deeper && !this.isHalfRead(chapter));
    }
    void this.state.update("bookmark", { path, title: chapter.title, cell, isPastCore } satisfies Bookmark);
    return previous?.isPastCore !== isPastCore;
  }

  #noteVisit(chapter: Entry, isAtEnd: boolean): void {
    const key = halfReadKey(chapter);
    if (isAtEnd) {
      void this.state.update(key, false);
    } else if (this.state.get(key) === undefined) {
      // A chapter that is ticked at the first visit was read in an earlier release, or in another editor.
      void this.state.update(key, !this.route.isTicked(chapter));
    }
  }

  get #pages(): Entry[] {
    return [this.route.tour, ...this.route.entries];
  }

  #entryAt(path: string | undefined): Entry | undefined {
    return this.#pages.find((entry) => this.route.fullPathOf(entry) === path);
  }
}
