// Collects this browser's progress and code for a file, and merges a file into them.

import { claimsIn, tasksOf } from "./claims.js";
import { answerCalled, stepKeys, taskKeys, wordsOf } from "./keys.js";
import type { Lesson, Step } from "./model.js";
import type { ProgressFile } from "./progress-file.js";
import { progress } from "./progress.js";
import { VERSION } from "./proof.js";
import { codeOfStep, setCodeOfStep } from "./saved-code.js";

/** A step for which the browser and the file have different programs. The browser's is kept. */
export interface Conflict {
  readonly lesson: Lesson;
  readonly step: Step;
  readonly local: string;
  readonly imported: string;
}

export interface Merged {
  /** How many tasks and programs were added. */
  readonly tasks: number;
  readonly programs: number;
  /** How many of the file's tasks and programs are not in this course. */
  readonly unknown: number;
  readonly conflicts: readonly Conflict[];
}

const stepsOf = (lessons: readonly Lesson[]): { lesson: Lesson; step: Step }[] =>
  lessons.flatMap((lesson) => lesson.steps.map((step) => ({ lesson, step })));

export function collect(lessons: readonly Lesson[], name: string): ProgressFile {
  const predictions = lessons.flatMap((lesson) => {
    const predicted = progress.predicted(lesson);
    return predicted ? [[lesson.name, wordsOf(predicted)] as const] : [];
  });
  const tasks = tasksOf(lessons).flatMap(({ lesson, step, task: { goal } }) => {
    if (!progress.hasCredit(lesson, step, goal)) return [];
    const [key] = taskKeys(lesson, step, goal);
    return [[key, progress.proofOf(lesson, step, goal) ?? null] as const];
  });
  const code = stepsOf(lessons).flatMap(({ lesson, step }) => {
    const program = codeOfStep(lesson, step);
    return program === undefined ? [] : [[stepKeys(lesson, step)[0], program] as const];
  });
  return {
    version: VERSION,
    name,
    exported: new Date().toISOString(),
    predictions: new Map(predictions),
    tasks: new Map(tasks),
    code: new Map(code),
  };
}

/** Adds what the browser lacks. Nothing that it has is replaced, except by a better proof. */
export function merge(file: ProgressFile, lessons: readonly Lesson[]): Merged {
  for (const lesson of lessons) {
    const predicted = answerCalled(lesson, file.predictions.get(lesson.name));
    if (predicted && !progress.predicted(lesson)) progress.answer(lesson, wordsOf(predicted));
  }
  const { claims, unknown } = claimsIn(file, lessons);
  let tasks = 0;
  for (const { lesson, step, task, proof } of claims) {
    if (!progress.hasCredit(lesson, step, task.goal)) tasks += 1;
    const isSolvedHere = progress.proofOf(lesson, step, task.goal)?.usedSolution === false;
    if (!isSolvedHere) progress.addProof(lesson, step, task.goal, proof);
  }
  const code = mergeCode(file, lessons);
  return { ...code, tasks, unknown: unknown + code.unknown };
}

function mergeCode(file: ProgressFile, lessons: readonly Lesson[]): Omit<Merged, "tasks"> {
  const unknown = new Set(file.code.keys());
  const conflicts: Conflict[] = [];
  let programs = 0;
  for (const { lesson, step } of stepsOf(lessons)) {
    const keys = stepKeys(lesson, step);
    for (const key of keys) unknown.delete(key);
    const imported = keys.map((key) => file.code.get(key)).find(Boolean);
    const local = codeOfStep(lesson, step);
    if (imported === undefined || imported === local) continue;
    if (local === undefined) {
      setCodeOfStep(lesson, step, imported);
      programs += 1;
    } else conflicts.push({ lesson, step, local, imported });
  }
  return { programs, conflicts, unknown: unknown.size };
}
