import assert from "node:assert/strict";
import { test } from "node:test";
import { addFinishedEarlier, reviewItems } from "../review/chapters";
import {
  dayOf, dueDay, itemsOf, mergeSchedules, newSchedule, pickDue, type Schedule, todaysReview, withAnswer, withPaused,
} from "../review/schedule";
import { exportWork, importWork } from "../saved-work/data/backup";
import { Store } from "../saved-work/data/store";
import { FakeStorage } from "./work-storage";

const KEYS = ["q-a", "q-b", "q-c", "q-d"];
const CHAPTER = { page: "a.html", questions: KEYS };
const RECORD = "review /a.html";

/** Runs a law on 200 seeds. `below(n)` gives a whole number from 0 to n - 1. */
function property(name: string, law: (below: (limit: number) => number) => void | Promise<void>): void {
  test(name, async () => {
    for (let seed = 1; seed <= 200; seed++) {
      let state = seed * 7919;
      const below = (limit: number): number => (state = state * 48271 % 2147483647) % limit;
      await (async () => law(below))().catch((cause: unknown) => { throw new Error(`Seed ${seed}`, { cause }); });
    }
  });
}

/** The history of a reader whose clock sometimes jumps by years, in either direction. */
function anySchedule(below: (limit: number) => number): Schedule {
  let day = 100 + below(3);
  let schedule = newSchedule(day);
  for (let actions = below(20); actions > 0; actions--) {
    day += [0, 0, 0, 1, 7, 30, 4000, -4000][below(8)]!;
    schedule = below(6) === 0
      ? withPaused(schedule, below(2) === 0)
      : withAnswer(schedule, KEYS[below(KEYS.length)]!, below(3) > 0, day);
  }
  return schedule;
}

function fileWith(schedule: Schedule): Blob {
  const store = new Store(new FakeStorage(), "/elsewhere/");
  store.saveSchedule(CHAPTER.page, schedule);
  return new Blob([exportWork(store)]);
}

/** The days that a question waits before each answer and after the last, if it's answered as soon as it's due. */
function waits(answers: boolean[]): number[] {
  let [schedule, day] = [newSchedule(1), 0];
  return [...answers, true].map((isRight) => {
    const wait = dueDay(schedule, "q-a", day) - day;
    day += wait;
    schedule = withAnswer(schedule, "q-a", isRight, day);
    return wait;
  });
}

test("a question returns after a day, a week and a month, and a miss starts it over", () => {
  assert.deepEqual(waits([true, true, true]), [1, 7, 30, Infinity]);
  assert.deepEqual(waits([true, true, false, true]), [1, 7, 30, 1, 7]);
});

test("a day lasts until 4 in the morning, local time", () => {
  const days = [[31, 4], [31, 23], [32, 3], [32, 4]].map(([date, hour]) => dayOf(new Date(2026, 11, date, hour)));

  assert.deepEqual(days.map((day) => day - days[0]!), [0, 0, 0, 1]);
});

test("a review starts with the missed question, and takes the chapters in turn", () => {
  const chapters = [
    { page: "a", questions: KEYS, schedule: newSchedule(1) },
    { page: "b", questions: KEYS, schedule: newSchedule(2) },
    { page: "c", questions: ["q-d"], schedule: withAnswer(newSchedule(3), "q-d", false, 8) },
    { page: "paused", questions: KEYS, schedule: withPaused(newSchedule(0), true) },
  ];

  const review = todaysReview(itemsOf(chapters, 9), 9).map(({ page, key }) => `${page} ${key}`);

  assert.deepEqual(review, ["c q-d", "a q-a", "b q-a", "a q-b", "b q-b"]);
});

test("every missed question comes before the others, even if they are all from one chapter", () => {
  const missed = ["q-a", "q-b"].reduce((all, key) => withAnswer(all, key, false, 8), newSchedule(1));
  const chapters = [
    { page: "a", questions: ["q-a"], schedule: newSchedule(1) },
    { page: "b", questions: ["q-a", "q-b"], schedule: missed },
  ];

  const review = todaysReview(itemsOf(chapters, 9), 9).map(({ page, key }) => `${page} ${key}`);

  assert.deepEqual(review, ["b q-a", "b q-b", "a q-a"]);
});

test("after five answers the day's review is over, although more questions are due", () => {
  const questions = [...KEYS, "q-e", "q-f", "q-g"];
  const itemsAfter = (answered: number, day: number): ReturnType<typeof itemsOf> => {
    const schedule = questions.slice(0, answered).reduce((all, key) => withAnswer(all, key, true, 1), newSchedule(1));
    return itemsOf([{ page: "a", questions, schedule }], day);
  };

  assert.deepEqual([0, 3, 5, 6].map((answered) => todaysReview(itemsAfter(answered, 1), 1).length), [5, 2, 0, 0]);
  assert.equal(pickDue(itemsAfter(5, 1), 1).length, 2);
  assert.equal(todaysReview(itemsAfter(5, 2), 2).length, 2);
});

test("a removed question is never due, and a new one joins its chapter's review", () => {
  const schedule = withAnswer(newSchedule(1), "q-removed", false, 1);

  const review = todaysReview(itemsOf([{ page: "a", questions: ["q-new"], schedule }], 5), 5);

  assert.deepEqual(review.map(({ key }) => key), ["q-new"]);
});

property("whatever the clock did, an unfinished question is due within 31 days", (below) => {
  const [schedule, today] = [anySchedule(below), below(8000) - 4000];
  const finished = schedule.cards.filter(({ step }) => step === 3).map(({ key }) => key);

  for (const key of KEYS) assert.equal(dueDay(schedule, key, today) > today + 31, finished.includes(key));
});

property("a second answer on the same day, as from another tab, changes nothing", (below) => {
  const today = below(8000) - 4000;
  const once = withAnswer(anySchedule(below), "q-a", below(2) === 0, today);

  assert.deepEqual(withAnswer(once, "q-a", below(2) === 0, today), once);
});

property("an old export never undoes a later answer, even one with an earlier date", (below) => {
  const [old, today] = [anySchedule(below), below(8000) - 4000];
  const current = withPaused(withAnswer(old, "q-a", below(2) === 0, today), below(2) === 0);

  assert.deepEqual(mergeSchedules(current, old), current);
  if (dueDay(old, "q-a", today) <= today) assert.equal(current.cards.find(({ key }) => key === "q-a")?.day, today);
});

property("imports give the same result in any order, and repeating one changes nothing", async (below) => {
  const files = [0, 1, 2].map(() => fileWith(anySchedule(below)));
  const [forward, backward] = [new Store(new FakeStorage(), "/"), new Store(new FakeStorage(), "/")];

  for (const file of files) await importWork(forward, file);
  for (const file of files.toReversed()) await importWork(backward, file);

  assert.deepEqual(forward.schedule(CHAPTER.page), backward.schedule(CHAPTER.page));
  for (const file of files) assert.equal((await importWork(forward, file)).reviews, 0);
});

property("an export carries a schedule whole", async (below) => {
  const [schedule, store] = [anySchedule(below), new Store(new FakeStorage(), "/")];

  await importWork(store, fileWith(schedule));

  assert.deepEqual(store.schedule(CHAPTER.page), schedule);
});

test("a stored schedule of version 1 opens whole, and a reset of its page removes it", () => {
  const json = '{"version":1,"added":10,"toggles":2,"cards":[{"key":"q-b","step":1,"day":12,"answers":1}]}';
  const storage = new FakeStorage({ [RECORD]: json, "review /copy/a.html": json });
  const store = new Store(storage, "/");

  assert.deepEqual(reviewItems(store, [CHAPTER], 12).map(({ due }) => due), [11, 19, 11, 11]);
  store.resetPage(CHAPTER.page);
  assert.deepEqual(Object.keys(storage.items), ["review /copy/a.html"]);
});

test("a chapter joins once every question has an answer in any wording, and stays paused if it was", () => {
  const store = new Store(new FakeStorage(), "/");
  const dueAfterAnswering = (keys: string[]): number => {
    for (const key of keys) store.savePicks(CHAPTER.page, { key, revision: "old" }, [0]);
    addFinishedEarlier(store, [CHAPTER], 5);
    return todaysReview(reviewItems(store, [CHAPTER], 5), 5).length;
  };

  assert.equal(dueAfterAnswering(KEYS.slice(1)), 0);
  assert.equal(dueAfterAnswering(KEYS), 4);
  store.saveSchedule(CHAPTER.page, withPaused(store.schedule(CHAPTER.page)!, true));
  assert.equal(dueAfterAnswering(KEYS), 0);
});

for (const [json, problem] of [['{"version":2}', "newer"], ['{"version":1,"added":"x"}', "damaged"]] as const) {
  test(`a ${problem} schedule is left untouched, and the other chapters' still work`, () => {
    const storage = new FakeStorage({ [RECORD]: json });
    const store = new Store(storage, "/");
    const chapters = [CHAPTER, { ...CHAPTER, page: "b.html" }];
    for (const { page } of chapters) for (const key of KEYS) store.savePicks(page, { key, revision: "r" }, [0]);

    addFinishedEarlier(store, chapters, 5);

    assert.deepEqual([...new Set(reviewItems(store, chapters, 5).map(({ page }) => page))], ["b.html"]);
    assert.equal(storage.items[RECORD], json);
    assert.deepEqual([store.records.unreadable.get(RECORD), store.records.unsaved], [problem, []]);
  });
}

test("a file with a damaged schedule is refused whole", async () => {
  const storage = new FakeStorage();
  const file = new Blob([(await fileWith(newSchedule(8)).text()).replace('"added": 7', '"added": 1e99')]);

  await assert.rejects(importWork(new Store(storage, "/"), file), /reviews\[0\]\.schedule\.added should be a day/);
  assert.deepEqual(storage.items, {});
});
