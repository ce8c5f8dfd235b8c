// The learners whose files a teacher has added, and what the replay of each claimed task has shown.

import { exerciseSource } from "../../player/scenario/tasks.js";
import type { Task } from "../../player/scenario/tasks.js";
import * as texts from "../../texts/pages.js";
import type { Answer, Replayed } from "../answers/replay.js";
import type { Outcome } from "../answers/replayer.js";
import { claimsIn, formerTaskOf, tasksOf } from "../course/claims.js";
import type { Claim, CourseTask } from "../course/claims.js";
import type { Itinerary } from "../course/itinerary.js";
import { isScored } from "../course/model.js";
import type { Lesson, LessonTask } from "../course/model.js";
import type { ProgressFile } from "../course/progress-file.js";
import { scenarioOf, VERSION } from "../course/proof.js";
import type { Proof } from "../course/proof.js";
import { LearnerRecord } from "../course/record.js";
import { mergeInto } from "../course/record-transfer.js";

export const STATUSES = [
  "verified",
  "earlier",
  "solution",
  "failed",
  "wrong",
  "unanswered",
  "unproven",
  "waiting",
] as const;
export type Status = (typeof STATUSES)[number];

export interface Grade {
  readonly status: Status;
  /** Why the replay failed, or why it passes only by earlier rules. */
  readonly reason?: string;
  /** What the pass of a program does not show. */
  readonly caveats?: readonly string[];
  readonly reachedUs?: number;
  readonly changes?: Replayed["changes"];
}

export interface Entry {
  /** It is about a former task if the proof solves that one instead. */
  claim: Claim;
  grade: Grade;
}

export interface Learner {
  readonly name: string;
  readonly fileName: string;
  readonly exported: string;
  /** The version of the file. Each of its proofs has its own. */
  readonly version: number;
  readonly entries: ReadonlyMap<Task, Entry>;
  /** Their progress, as their own page shows it. */
  readonly record: LearnerRecord;
  /** How many of the file's tasks are not in this course. */
  readonly unknown: number;
}

export type Tally = Record<Status | "all", number>;

type Replay = (answer: Answer) => Promise<Outcome>;

export class Gradebook {
  /** In the order of their names. */
  learners: readonly Learner[] = [];

  readonly #lessons: readonly Lesson[];
  /** Many learners give the same answer, which is replayed only once. */
  readonly #outcomes = new Map<string, Outcome>();

  constructor(lessons: readonly Lesson[]) {
    this.#lessons = lessons;
  }

  /** Adds a learner. The same export, added again, replaces itself. */
  add(fileName: string, file: ProgressFile): void {
    const { name, exported, version } = file;
    const { claims, unknown } = claimsIn(file, this.#lessons);
    const entries = new Map<Task, Entry>(
      claims
        .filter(isGraded)
        .map((claim) => [
          claim.task,
          { claim, grade: { status: claim.proof ? "waiting" : "unproven" } },
        ]),
    );
    const record = new LearnerRecord();
    mergeInto(record, file, this.#lessons);
    const others = this.learners.filter(
      (it) => it.name !== name || it.exported !== exported || it.fileName !== fileName,
    );
    this.learners = [
      ...others,
      { name, fileName, exported, version, entries, record, unknown },
    ].toSorted(
      // The order is the same in every browser and in the command.
      (a, b) => a.name.localeCompare(b.name, "en") || a.fileName.localeCompare(b.fileName, "en"),
    );
  }

  remove(learner: Learner): void {
    this.learners = this.learners.filter((it) => it !== learner);
  }

  /** How many tasks have a proof, and how many of those have been replayed. */
  get replays(): { done: number; all: number } {
    const all = this.learners
      .flatMap(({ entries }) => [...entries.values()])
      .filter(({ claim }) => claim.proof);
    return { done: all.filter(({ grade }) => grade.status !== "waiting").length, all: all.length };
  }

  /** Grades one waiting task. Returns false if there is none. */
  async gradeNext(replay: Replay): Promise<boolean> {
    const entry = this.#firstWaiting();
    const proof = entry?.claim.proof;
    if (!entry || !proof) return false;
    const grade = await this.#grade(entry.claim, proof, replay);
    // An earlier proof does not say which task it solves, unless it answers a question that is still asked.
    const isAnswer = entry.claim.task.question?.options.includes(proof.answer ?? "") ?? false;
    const mayBeFormer = grade.reachedUs === undefined || (proof.answer !== undefined && !isAnswer);
    const former = proof.version < VERSION && mayBeFormer ? formerTaskOf(entry.claim) : undefined;
    const formerGrade = former && (await this.#grade(former, proof, replay));
    if (former && formerGrade?.reachedUs !== undefined) {
      entry.claim = { ...former, proof };
      entry.grade = byEarlierRules(formerGrade, texts.taskWasReplaced(former.task.goal));
    } else entry.grade = grade;
    return true;
  }

  async #grade({ step, task }: CourseTask, proof: Proof, replay: Replay): Promise<Grade> {
    const answer = {
      scenario: scenarioOf(step.text, proof),
      source: exerciseSource(step),
      goals: [task.goal],
      maySkipTask: proof.version === 1,
    };
    const key = JSON.stringify(answer);
    const outcome = this.#outcomes.get(key) ?? (await replay(answer));
    this.#outcomes.set(key, outcome);
    const grade = withQuestion(gradeOf(outcome, proof.usedSolution), task, proof);
    return isScored(task) ? grade : byEarlierRules(grade, texts.watchingWasScored);
  }

  #firstWaiting(): Entry | undefined {
    for (const { entries } of this.learners)
      for (const entry of entries.values()) if (entry.grade.status === "waiting") return entry;
    return undefined;
  }
}

function gradeOf(outcome: Outcome, usedSolution: boolean): Grade {
  if ("problem" in outcome) return { status: "failed", reason: outcome.problem };
  const { assessments, changes, caveats, skipped } = outcome;
  const { reached, objection = "" } = assessments[0] ?? {};
  if (reached === undefined)
    return { status: "failed", reason: objection || texts.goalNotReached, changes };
  const status = usedSolution ? "solution" : "verified";
  const grade: Grade = {
    status,
    reachedUs: reached,
    changes,
    ...(caveats.length > 0 && { caveats }),
  };
  return skipped === undefined ? grade : byEarlierRules(grade, texts.taskWasNotChecked(skipped));
}

function withQuestion(grade: Grade, { question }: LessonTask, { version, answer }: Proof): Grade {
  const right = question?.options[question.answer];
  if (grade.status === "failed" || right === undefined || answer === right) return grade;
  if (version === 1 && answer === undefined)
    return byEarlierRules(grade, texts.questionWasNotGraded);
  const status = answer ? "wrong" : "unanswered";
  return { ...grade, status, reason: texts.answeredWrongly(answer ?? "", right) };
}

/** Marks a pass that today's rules would not give, so that it never reads "Verified". */
function byEarlierRules(grade: Grade, reason: string): Grade {
  if (["failed", "wrong", "unanswered"].includes(grade.status)) return grade;
  return { ...grade, status: grade.status === "solution" ? "solution" : "earlier", reason };
}

/** Only version 1 gave credit for watching. */
const isGraded = ({ task, proof }: Claim): boolean => isScored(task) || (proof?.version ?? 1) === 1;

/** Some lessons, with the steps that they have in an itinerary. */
export interface Assigned {
  readonly itinerary: Itinerary;
  readonly lessons: readonly Lesson[];
}

/** The scored tasks, and those for watching that a learner has credit for from an earlier release. */
export const gradedTasks = ({ entries }: Learner, { itinerary, lessons }: Assigned): CourseTask[] =>
  tasksOf(lessons).filter(
    ({ lesson, step, task }) =>
      itinerary.stepsOf(lesson).includes(step) && (isScored(task) || entries.has(task)),
  );

/** The caveats of a learner's passes, each once. */
export function caveatsOf(learner: Learner, assigned: Assigned): string[] {
  const grades = gradedTasks(learner, assigned).map(({ task }) => learner.entries.get(task)?.grade);
  return [...new Set(grades.flatMap((grade) => grade?.caveats ?? []))];
}

export function tallyOf(learner: Learner, assigned: Assigned): Tally {
  const tally = {
    verified: 0,
    earlier: 0,
    solution: 0,
    failed: 0,
    wrong: 0,
    unanswered: 0,
    unproven: 0,
    waiting: 0,
    all: 0,
  };
  for (const { task } of gradedTasks(learner, assigned)) {
    const status = learner.entries.get(task)?.grade.status;
    if (status) tally[status] += 1;
    tally.all += 1;
  }
  return tally;
}
