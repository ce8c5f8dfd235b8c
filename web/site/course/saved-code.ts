// Which of the reader's programs belongs to a lesson's step.

import { codeOf } from "../../player/scenario/program.js";
import { labStageOf } from "../../player/scenario/tasks.js";
import type { CodeSlot } from "../../player/session/guide.js";
import { STEP_CODE, versionsOf } from "../../shared/versions.js";
import { stepKeys } from "./keys.js";
import type { Lesson, Step } from "./model.js";

/** The slot for the step's present title, and then those for its former ones. */
function slotsOfStep(lesson: Lesson, step: Step): [string, ...string[]] {
  const [present, ...former] = stepKeys(lesson, step);
  return [STEP_CODE + present, ...former.map((key) => STEP_CODE + key)];
}

const codeOfStep = (lesson: Lesson, step: Step): string | undefined =>
  versionsOf(...slotsOfStep(lesson, step))[0]?.text;

const isLabStage = ({ tasks }: Step): boolean => tasks.some(labStageOf);

/** The reader's code for this step, or else for the nearest step before it. The stages of a lab
 * build one program, so they also look among the `earlier` lessons. */
export function savedCode(
  lesson: Lesson,
  step: Step,
  earlier: readonly Lesson[] = [],
): string | undefined {
  if (codeOf(step.text) === "") return undefined;
  const steps = lesson.steps.slice(0, lesson.steps.indexOf(step) + 1);
  const carried = (isLabStage(step) ? earlier : []).flatMap((other) =>
    other.steps.filter(isLabStage).map((it) => codeOfStep(other, it)),
  );
  return [...carried, ...steps.map((it) => codeOfStep(lesson, it))].findLast(Boolean);
}

/** Where the reader's program for a step is stored. */
export function codeSlotOf(lesson: Lesson, step: Step, earlier: readonly Lesson[] = []): CodeSlot {
  const initial = codeOf(step.text);
  const given = ["", initial, ...step.tasks.map(({ program }) => program?.trimEnd())];
  return {
    keys: slotsOfStep(lesson, step),
    initial,
    read: () => savedCode(lesson, step, earlier),
    isGiven: (code) => given.includes(code),
  };
}
