// What is saved for a multiple-choice question. It has its own record, because older editions drop the fields of a
// cell's record that they don't know.
import type { QuestionData } from "../../contract";
import type { RecordType } from "./records";
import { check, list, object, versioned } from "./shape";

const VERSION = 1;

/** The revision is part of the identity, so an answer never applies to other options or replaces an answer to them. */
export type QuestionId = Pick<QuestionData, "key" | "revision">;

export interface Answer extends QuestionId {
  /** The indexes of the options that the reader has tried, in order. */
  picks: number[];
}

export const revision = check<string>("a hash", (value) => typeof value === "string" && /^\w{1,64}$/.test(value));
const index = check<number>("an option's index", (value) => Number.isInteger(value) && Number(value) >= 0);
export const picks = list(index);

export const answerRecord: RecordType<number[]> = {
  parse: (value, path) => versioned(VERSION, object({ picks }))(value, path).picks,
  serialize: (tried) => tried.length > 0 ? { version: VERSION, picks: tried } : undefined,
  merge: mergePicks,
};

export function mergePicks(mine: readonly number[], theirs: readonly number[]): number[] {
  return [...new Set([...mine, ...theirs])];
}
