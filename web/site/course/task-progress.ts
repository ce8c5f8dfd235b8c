// What a learner has done about one task, and how two records of that are merged.

import type { LessonTask } from "./model.js";
import type { Proof } from "./proof.js";

export interface TaskProgress {
  /** The goal has been reached. Only earlier releases gave credit for watching. */
  readonly hasCredit: boolean;
  /** It was done in a release in which its tasks alone finished a lesson. */
  readonly wasDoneEarlier: boolean;
  readonly isWatched: boolean;
  /** Progress from before proofs were kept has none. */
  readonly proof: Proof | undefined;
  /** The words of the first answer to its question. */
  readonly answer: string | undefined;
}

/** The same in either order. Whatever either has earned, the result has earned too. */
export function mergedTask(
  { question }: LessonTask,
  a: TaskProgress,
  b: TaskProgress,
): TaskProgress {
  const right = question?.options[question.answer];
  const answers = question?.options.filter((it) => it === a.answer || it === b.answer) ?? [];
  const answer = answers.find((it) => it === right) ?? answers[0];
  // A proof of an earlier release may have no answer, or one to a question that has been replaced.
  const isAsked = (proof: Proof): boolean =>
    question !== undefined && ["", ...question.options].some((it) => it === proof.answer);
  const merit = (proof: Proof): string =>
    JSON.stringify([
      Number(!proof.usedSolution),
      Number(!isAsked(proof) || proof.answer === right),
      proof.version,
      proof,
    ]);
  const [best] = [a.proof, b.proof]
    .flatMap((proof) => proof ?? [])
    .map((proof) => (answer !== undefined && isAsked(proof) ? { ...proof, answer } : proof))
    .toSorted((one, other) => (merit(one) < merit(other) ? 1 : -1));
  return {
    hasCredit: a.hasCredit || b.hasCredit,
    wasDoneEarlier: a.wasDoneEarlier || b.wasDoneEarlier,
    isWatched: a.isWatched || b.isWatched,
    proof: best,
    answer,
  };
}
