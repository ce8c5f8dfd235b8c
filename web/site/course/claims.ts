// Matches the tasks in a progress file with those of this site's course.

import { taskKeys } from "./keys.js";
import type { Lesson, LessonTask, Step } from "./model.js";
import type { Achieved } from "./progress-file.js";
import type { Proof } from "./proof.js";

export interface CourseTask {
  readonly lesson: Lesson;
  readonly step: Step;
  readonly task: LessonTask;
}

/** A task that a file lists as done. */
export interface Claim extends CourseTask {
  readonly proof: Proof | undefined;
}

export const tasksOf = (lessons: readonly Lesson[]): CourseTask[] =>
  lessons.flatMap((lesson) =>
    lesson.steps.flatMap((step) => step.tasks.map((task) => ({ lesson, step, task }))),
  );

/** The task of an earlier release that this one has replaced, if its scenario was another. */
export function formerTaskOf({ lesson, task: { was } }: CourseTask): CourseTask | undefined {
  const former = tasksOf([{ ...lesson, steps: lesson.formerSteps ?? [] }]);
  const found = former.find(({ step, task }) => was.includes(`${step.title}/${task.goal}`));
  return found && { ...found, lesson };
}

/** The file's claims, and how many of its tasks are not in these lessons. */
export function claimsIn(
  file: Achieved,
  lessons: readonly Lesson[],
): { claims: Claim[]; unknown: number } {
  const unknown = new Set(file.tasks.keys());
  const claims = tasksOf(lessons).flatMap((known) => {
    const keys = taskKeys(known.lesson, known.step, known.task.goal);
    for (const key of keys) unknown.delete(key);
    const key = keys.find((it) => file.tasks.has(it));
    return key === undefined ? [] : { ...known, proof: file.tasks.get(key) ?? undefined };
  });
  return { claims, unknown: unknown.size };
}
