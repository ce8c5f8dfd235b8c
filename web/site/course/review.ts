// Brings a missed prediction back until the reader gets it right. Their first answer stays as it was,
// because that is what a teacher wants to know.

import { erase, fieldsOf, readJson, write } from "../../shared/store.js";
import { mergedAsked, readAsked } from "./asked.js";
import type { Asked } from "./asked.js";
import type { Lesson } from "./model.js";
import { progress } from "./progress.js";

const STORAGE_KEY = "review";
/** A question comes back once the reader has moved on to another lesson, or after this long. */
const WAIT_MS = 3_600_000;

/** By lesson. */
export function reviews(): Map<string, Asked> {
  const entries = Object.entries(fieldsOf(readJson(STORAGE_KEY)));
  return new Map(entries.map(([name, asked]) => [name, readAsked(asked)]));
}

const save = (all: ReadonlyMap<string, Asked>): void =>
  write(STORAGE_KEY, JSON.stringify(Object.fromEntries(all)));

const lastAsked = ({ name }: Lesson): Asked => readAsked(fieldsOf(readJson(STORAGE_KEY))[name]);

export function noteAnswer(lesson: Lesson, option: number, during = progress.latestLesson): void {
  const wasRight = option === progress.predicted(lesson)?.prediction.answer;
  save(reviews().set(lesson.name, { during, atMs: Date.now(), wasRight }));
}

export function mergeReviews(added: ReadonlyMap<string, Asked>): void {
  const all = reviews();
  for (const [name, asked] of added) all.set(name, mergedAsked(asked, all.get(name) ?? asked));
  if (added.size > 0) save(all);
}

/** The lessons whose prediction the reader has missed, and has not got right since. */
export function missedAmong(lessons: readonly Lesson[]): Lesson[] {
  return lessons.filter((lesson) => {
    const predicted = progress.predicted(lesson);
    return predicted?.chosen !== predicted?.prediction.answer && !lastAsked(lesson).wasRight;
  });
}

/** Those of them that are ready to be asked again, the longest waiting first. */
export function dueAmong(lessons: readonly Lesson[], during = progress.latestLesson): Lesson[] {
  return missedAmong(lessons)
    .map((lesson) => ({ lesson, asked: lastAsked(lesson) }))
    .filter(({ asked }) => asked.during !== during || Date.now() - asked.atMs > WAIT_MS)
    .toSorted((a, b) => a.asked.atMs - b.asked.atMs)
    .map(({ lesson }) => lesson);
}

export const forgetReview = (): void => erase(STORAGE_KEY);
