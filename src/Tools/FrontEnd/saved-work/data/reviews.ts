// The review's schedules. Each chapter has its own record, so a damaged one doesn't affect the others.
import { type Card, mergeSchedules, type Schedule } from "../../review/schedule";
import { cellKey } from "./model";
import type { RecordType } from "./records";
import { check, list, object, optional, versioned } from "./shape";

const VERSION = 1;

const day = check<number>("a day's number", Number.isSafeInteger);
const amount = check<number>("a count", (value) => Number.isInteger(value) && Number(value) >= 0);
const card = object<Card>({ key: cellKey, step: amount, day, answers: amount });

export const schedule = object<Schedule>({
  added: day,
  toggles: amount,
  cards: list(card),
  restarts: optional(amount),
});

export const scheduleRecord: RecordType<Schedule> = {
  parse: versioned(VERSION, schedule),
  serialize: (value) => ({ version: VERSION, ...value }),
  merge: mergeSchedules,
};
