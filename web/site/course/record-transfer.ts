// Turns a learner's record into its part of a progress file, and merges such a part into a record.

import { tasksOf } from "./claims.js";
import type { CourseTask } from "./claims.js";
import { answerCalled, stepKeys, taskKeys, wordsOf } from "./keys.js";
import type { Lesson, Predicted } from "./model.js";
import type { Achieved } from "./progress-file.js";
import type { LearnerRecord } from "./record.js";
import { mergedTask } from "./task-progress.js";
import type { TaskProgress } from "./task-progress.js";

export function achievedIn(record: LearnerRecord, lessons: readonly Lesson[]): Achieved {
  const predictions = lessons.flatMap((lesson) => {
    const predicted = record.predicted(lesson);
    return predicted ? [[lesson.name, wordsOf(predicted)] as const] : [];
  });
  const tasks = tasksOf(lessons).map(({ lesson, step, task }) => ({
    key: taskKeys(lesson, step, task.goal)[0],
    ...record.taskProgress(lesson, step, task),
  }));
  const reached = lessons.flatMap((lesson) =>
    lesson.steps.filter((it) => record.hasReached(lesson, it)).map((it) => stepKeys(lesson, it)[0]),
  );
  return {
    predictions: new Map(predictions),
    tasks: new Map(tasks.filter((it) => it.hasCredit).map((it) => [it.key, it.proof ?? null])),
    answers: new Map(tasks.flatMap(({ key, answer }) => (answer ? [[key, answer]] : []))),
    watched: new Set(tasks.filter((it) => it.isWatched).map(({ key }) => key)),
    doneEarlier: new Set(tasks.filter((it) => it.wasDoneEarlier).map(({ key }) => key)),
    reached: new Set(reached),
  };
}

export function mergeInto(record: LearnerRecord, file: Achieved, lessons: readonly Lesson[]): void {
  record.inBatch(() => {
    for (const lesson of lessons) {
      const known = record.predicted(lesson);
      const best = bestOf(lesson, [known, answerCalled(lesson, file.predictions.get(lesson.name))]);
      if (best && best !== known) record.answer(lesson, wordsOf(best));
      for (const it of tasksOf([lesson])) {
        const { step, task } = it;
        const merged = mergedTask(task, record.taskProgress(lesson, step, task), inFile(file, it));
        record.changeTask(lesson, step, task, merged);
      }
      for (const step of lesson.steps)
        if (stepKeys(lesson, step).some((key) => file.reached.has(key))) record.reach(lesson, step);
    }
  });
}

/** An answer to the lesson's present question comes first, and then a right one. */
function bestOf(lesson: Lesson, answers: (Predicted | undefined)[]): Predicted | undefined {
  const merit = ({ prediction, chosen }: Predicted): number =>
    2 * Number(prediction === lesson.prediction) + Number(chosen === prediction.answer);
  return answers
    .flatMap((it) => it ?? [])
    .toSorted((a, b) => merit(b) - merit(a) || a.chosen - b.chosen)[0];
}

function inFile(file: Achieved, { lesson, step, task }: CourseTask): TaskProgress {
  const keys = taskKeys(lesson, step, task.goal);
  const key = keys.find((it) => file.tasks.has(it));
  const proof = key === undefined ? undefined : (file.tasks.get(key) ?? undefined);
  return {
    hasCredit: key !== undefined,
    wasDoneEarlier: key !== undefined && file.doneEarlier.has(key),
    isWatched: keys.some((it) => file.watched.has(it)),
    proof,
    answer: keys.map((it) => file.answers.get(it)).find(Boolean) ?? proof?.answer,
  };
}
