// What is saved for one cell, and the rules for changing it without losing anything.
import { check, list, number, object, oneOf, optional, type Parser, text } from "./shape";

/** A cell as the book has it. Both fields are empty for a cell that the reader added. */
export interface Base {
  hash: string;
  code: string;
}

export interface Edit {
  code: string;
  /** The book's cell that the edit started from. Release 4e19bcd didn't record it. */
  base?: Base;
}

/** A version of a cell that isn't in use, and waits for the reader to choose. */
export interface Alternative extends Edit {
  origin: "edition" | "tab" | "import" | "link" | "replaced";
}

/** Where a cell that the reader added belongs. */
export interface Position {
  /** The key of one of the book's cells or tasks. */
  after: string;
  /** Sorts the cells that follow the same one. */
  order: number;
}

export interface CellWork {
  edit?: Edit;
  alternatives?: Alternative[];
  position?: Position;
  /** Empty if the reader chose to see the answer without guessing. */
  guess?: string;
  /** Guesses for the same question from another tab or an imported file. */
  otherGuesses?: string[];
  /** How long the cell took, if it was slow. */
  milliseconds?: number;
}

// The editor only has line feeds, so it would report any other line ending as an edit.
export const code: Parser<string> = (value, path) => text(value, path).replace(/\r\n?/g, "\n");
export const cellKey = check<string>("a cell's ID", (value) => typeof value === "string" && /^.{1,200}$/.test(value));
export const position = object<Position>({ after: cellKey, order: number });

const editFields = { code, base: optional(object<Base>({ hash: text, code })) };
const origin = oneOf("edition", "tab", "import", "link", "replaced");

export const cellWork = object<CellWork>({
  edit: optional(object<Edit>(editFields)),
  alternatives: optional(list(object<Alternative>({ ...editFields, origin }))),
  position: optional(position),
  guess: optional(text),
  otherGuesses: optional(list(text)),
  milliseconds: optional(number),
});

/** Whether an edit started from this cell. Earlier releases wrote stubs without braces, which is no real difference. */
export function isBasedOn({ base }: Edit, book: Base): boolean {
  if (!base || base.hash === book.hash) return base !== undefined;
  const withoutBodies = book.code.replace(BLOCK_STUB, " STUB");
  return withoutBodies !== book.code
    && withoutBodies === base.code.replace(BLOCK_STUB, " STUB").replace(EXPRESSION_STUB, " STUB");
}

const BLOCK_STUB = /\n *\{\n *throw new NotSolvedException\(\);.*\n *\}/g;
const EXPRESSION_STUB = / =>\s+throw new NotSolvedException\(\);.*/g;

/** The edit, unless the book's cell has changed since it was made. */
export function activeEdit({ edit }: CellWork, book: Base): Edit | undefined {
  return edit && isBasedOn(edit, book) ? edit : undefined;
}

/** The versions that the reader has yet to accept or discard. */
export function unresolved(work: CellWork, book: Base): Alternative[] {
  const active = activeEdit(work, book);
  const { alternatives = [] } = active ? work : setAside(work, work.edit, "edition");
  return alternatives.filter((version) => version.code !== (active?.code ?? book.code));
}

/** Adds an alternative, unless there is one with the same code. */
export function setAside(work: CellWork, edit: Edit | undefined, origin: Alternative["origin"]): CellWork {
  const alternatives = work.alternatives ?? [];
  if (!edit || alternatives.some((other) => other.code === edit.code)) return work;
  return { ...work, alternatives: [...alternatives, { ...edit, origin }] };
}

/**
 * Records new code for a cell. A saved edit that the reader wasn't looking at becomes an alternative.
 * @param previous The code that was on the page until now.
 */
export function withCode(work: CellWork, base: Base, code: string, previous: string): CellWork {
  const wasSeen = work.edit?.code === previous || work.edit?.code === code;
  const kept = wasSeen ? work : setAside(work, work.edit, activeEdit(work, base) ? "tab" : "edition");
  return { ...kept, edit: code === base.code ? undefined : { code, base } };
}

export function withoutVersion(work: CellWork, code: string): CellWork {
  return {
    ...work,
    edit: work.edit?.code === code ? undefined : work.edit,
    alternatives: work.alternatives?.filter((other) => other.code !== code),
  };
}

/** Puts an alternative to use. The edit that it replaces becomes an alternative. */
export function withChoice(work: CellWork, base: Base, code: string): CellWork {
  const rest = withoutVersion(work, code);
  const kept = setAside(rest, rest.edit, activeEdit(rest, base) ? "replaced" : "edition");
  return { ...kept, edit: code === base.code ? undefined : { code, base } };
}

/** Keeps code from a link. It fills a cell of the reader's own that would be empty, and otherwise waits beside one. */
export function withSharedCode(work: CellWork, edit: Edit, position: Position | undefined): CellWork {
  const placed = { ...work, position: work.position ?? position };
  return position && !work.edit ? { ...placed, edit } : setAside(placed, edit, "link");
}

/** Combines two records. Where they differ, `mine` stays in use and `theirs` is kept next to it. */
export function merge(mine: CellWork, theirs: CellWork, origin: Alternative["origin"]): CellWork {
  const guess = mine.guess || (theirs.guess ?? mine.guess);
  const guesses = new Set([...mine.otherGuesses ?? [], theirs.guess ?? "", ...theirs.otherGuesses ?? []]);
  let merged: CellWork = {
    edit: mine.edit ?? theirs.edit,
    alternatives: mine.alternatives,
    position: mine.position ?? theirs.position,
    guess,
    otherGuesses: [...guesses].filter((other) => other && other !== guess),
    milliseconds: mine.milliseconds ?? theirs.milliseconds,
  };
  if (theirs.edit?.code !== merged.edit?.code) merged = setAside(merged, theirs.edit, origin);
  for (const other of theirs.alternatives ?? []) merged = setAside(merged, other, other.origin);
  return compact(merged);
}

/** Drops the fields that hold nothing. */
export function compact(work: CellWork): CellWork {
  const isEmpty = (value: unknown): boolean => value === undefined || (Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(work).filter(([, value]) => !isEmpty(value)));
}

export function byPosition([aKey, a]: [string, CellWork], [bKey, b]: [string, CellWork]): number {
  return (a.position?.order ?? 0) - (b.position?.order ?? 0) || (aKey < bKey ? -1 : 1);
}
