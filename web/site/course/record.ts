// One learner's answers and tasks, and the only definition of when a step or a lesson is done. The page
// has the reader's record in `progress.ts`, and the gradebook makes one from each file.

import { fieldsOf, parsed } from "../../shared/store.js";
import type { Itinerary } from "./itinerary.js";
import { answerCalled, stepKeys, taskKeys } from "./keys.js";
import { isScored } from "./model.js";
import type { Lesson, LessonTask, Predicted, Step } from "./model.js";
import { proofOf, readProof, VERSION } from "./proof.js";
import type { Proof } from "./proof.js";
import type { TaskProgress } from "./task-progress.js";

export interface Store {
  read(key: string): string | undefined;
  write(key: string, value: string): void;
  erase(key: string): void;
}

/** How a goal was reached. */
export interface Solved {
  readonly scenario: string;
  readonly usedSolution: boolean;
}

const STORAGE_KEY = "course";
/** The entry of a task with credit. Earlier releases left it empty. */
const SOLVED = "solved";

/** Each proof has a key of its own, so that a full store cannot take the ticks with it. */
const proofKey = (taskKey: string): string => `proof.${taskKey}`;
const answerKey = (taskKey: string): string => `${taskKey}/answer`;
const seenKey = (taskKey: string): string => `${taskKey}/seen`;
const reachedKey = (stepKey: string): string => `${stepKey}/reached`;

export class LearnerRecord {
  readonly #store: Store;
  #entries = new Map<string, string>();
  /** By task: a solution that replaces earlier credit once its question has the right answer. */
  readonly #heldBack = new Map<string, Solved>();
  #isInBatch = false;
  /** Grows with each change. */
  revision = 0;

  /** Without a store, it is kept in memory. */
  constructor(store: Store = inMemory()) {
    this.#store = store;
    this.reload();
  }

  reload(): void {
    const entries = Object.entries(fieldsOf(parsed(this.#store.read(STORAGE_KEY))));
    this.#entries = new Map(entries.map(([key, entry]) => [key, String(entry)]));
    this.revision += 1;
  }

  get isEmpty(): boolean {
    return this.#entries.size === 0;
  }

  // ---- What is done ----------------------------------------------------------------------

  /** A lesson is done once the last of these steps has been reached, and their tasks are solved. One
   * that was done in an earlier release stays done, although that did not record the last step. */
  isDone(lesson: Lesson, steps = lesson.steps): boolean {
    const tasks = steps.flatMap((step) => step.tasks.filter(isScored).map((it) => ({ step, it })));
    const last = steps.at(-1);
    if (last === undefined || !tasks.every(({ step, it }) => this.#isTaskDone(lesson, step, it)))
      return false;
    return (
      this.hasReached(lesson, last) ||
      (tasks.length > 0 && tasks.every(({ step, it }) => this.#wasDoneEarlier(lesson, step, it)))
    );
  }

  /** Whether a lesson is done, ignoring the steps that the itinerary skips. */
  isDoneIn(itinerary: Itinerary, lesson: Lesson): boolean {
    return itinerary.waysThrough(lesson).some((steps) => this.isDone(lesson, steps));
  }

  lessonsDoneIn(itinerary: Itinerary, lessons = itinerary.lessons): number {
    return lessons.filter((lesson) => this.isDoneIn(itinerary, lesson)).length;
  }

  /** A step without a scored task is done once it has been reached. */
  isStepDone(lesson: Lesson, step: Step): boolean {
    const { length } = step.tasks.filter(isScored);
    return length > 0 ? this.tasksDone(lesson, step) === length : this.hasReached(lesson, step);
  }

  /** How many of a step's scored tasks are done. */
  tasksDone(lesson: Lesson, step: Step): number {
    return step.tasks.filter((it) => isScored(it) && this.#isTaskDone(lesson, step, it)).length;
  }

  /** A task with a question is done once that has been answered. */
  #isTaskDone(lesson: Lesson, step: Step, task: LessonTask): boolean {
    const isAnswered = !task.question || this.answerToTask(lesson, step, task) >= 0;
    return (
      this.#wasDoneEarlier(lesson, step, task) ||
      (this.hasCredit(lesson, step, task.goal) && isAnswered)
    );
  }

  /** Earlier releases stored an empty answer while a task's question was still open. */
  #wasDoneEarlier(lesson: Lesson, step: Step, { goal }: LessonTask): boolean {
    const keys = taskKeys(lesson, step, goal);
    const isOpen = this.#entries.get(answerKey(keys[0])) === "";
    return !isOpen && this.#entries.get(this.#creditKey(keys) ?? "") === "";
  }

  // ---- Steps -----------------------------------------------------------------------------

  /** Whether the learner has done or watched one of the step's tasks, or has read it to its end. */
  hasReached(lesson: Lesson, step: Step): boolean {
    return (
      stepKeys(lesson, step).some((key) => this.#entries.has(reachedKey(key))) ||
      step.tasks.some(({ goal }) => this.hasTask(lesson, step, goal))
    );
  }

  reach(lesson: Lesson, step: Step): void {
    if (this.hasReached(lesson, step)) return;
    this.#entries.set(reachedKey(stepKeys(lesson, step)[0]), "");
    this.#save();
  }

  // ---- Tasks -----------------------------------------------------------------------------

  #creditKey(keys: readonly string[]): string | undefined {
    return keys.find((key) => this.#entries.has(key));
  }

  /** Whether the goal has been reached, or only watched if that is all that it takes. */
  hasTask(lesson: Lesson, step: Step, goal: string): boolean {
    return this.#isWatched(lesson, step, goal) || this.hasCredit(lesson, step, goal);
  }

  #isWatched(lesson: Lesson, step: Step, goal: string): boolean {
    return taskKeys(lesson, step, goal).some((key) => this.#entries.has(seenKey(key)));
  }

  hasCredit(lesson: Lesson, step: Step, goal: string): boolean {
    return this.#creditKey(taskKeys(lesson, step, goal)) !== undefined;
  }

  proofOf(lesson: Lesson, step: Step, goal: string): Proof | undefined {
    const key = this.#creditKey(taskKeys(lesson, step, goal));
    return key === undefined ? undefined : readProof(parsed(this.#store.read(proofKey(key))), 1);
  }

  /** Whether the task has only ever been done with "Run the solution". */
  usedSolution(lesson: Lesson, step: Step, goal: string): boolean {
    return this.proofOf(lesson, step, goal)?.usedSolution ?? false;
  }

  /** The index of the learner's answer to the question that a task asks, or -1. */
  answerToTask(lesson: Lesson, step: Step, { goal, question }: LessonTask): number {
    const answers = taskKeys(lesson, step, goal).map((key) => this.#entries.get(answerKey(key)));
    const given = answers.find((it) => it !== undefined && question?.options.includes(it));
    return question?.options.indexOf(given ?? "") ?? -1;
  }

  taskProgress(lesson: Lesson, step: Step, task: LessonTask): TaskProgress {
    return {
      hasCredit: this.hasCredit(lesson, step, task.goal),
      wasDoneEarlier: this.#wasDoneEarlier(lesson, step, task),
      isWatched: this.#isWatched(lesson, step, task.goal),
      proof: this.proofOf(lesson, step, task.goal),
      answer: task.question?.options[this.answerToTask(lesson, step, task)],
    };
  }

  /** Adds to what is known about a task. */
  changeTask(lesson: Lesson, step: Step, task: LessonTask, changes: Partial<TaskProgress>): void {
    const before = this.taskProgress(lesson, step, task);
    const after = { ...before, ...changes };
    if (JSON.stringify(after) === JSON.stringify(before)) return;
    const [key] = taskKeys(lesson, step, task.goal);
    if (after.hasCredit) this.#entries.set(key, after.wasDoneEarlier ? "" : SOLVED);
    if (after.isWatched) this.#entries.set(seenKey(key), "");
    if (after.answer === undefined) this.#entries.delete(answerKey(key));
    else this.#entries.set(answerKey(key), after.answer);
    this.#save();
    if (after.proof) this.#store.write(proofKey(key), JSON.stringify(after.proof));
  }

  /** The goal has been reached. Only an answer of the learner's own replaces what is known about it. */
  addTask(lesson: Lesson, step: Step, goal: string, solved?: Solved): void {
    const task = step.tasks.find((it) => it.goal === goal);
    if (task === undefined) return;
    if (!isScored(task)) {
      this.changeTask(lesson, step, task, { isWatched: true });
      return;
    }
    // Solving it again gives no second try at its question.
    const { hasCredit, proof: before, answer = "" } = this.taskProgress(lesson, step, task);
    if (hasCredit && (solved === undefined || solved.usedSolution)) return;
    const { question } = task;
    const hasEarlierCredit = hasCredit && (before?.version ?? 1) < VERSION;
    if (solved && question && answer !== question.options[question.answer] && hasEarlierCredit) {
      this.#heldBack.set(taskKeys(lesson, step, goal)[0], solved);
      return;
    }
    const proof = solved && {
      ...proofOf(step.text, solved.scenario, solved.usedSolution),
      ...(question && { answer }),
    };
    this.changeTask(lesson, step, task, { hasCredit: true, proof });
  }

  answerTask(lesson: Lesson, step: Step, task: LessonTask, place: number): void {
    const answer = task.question?.options[place] ?? "";
    const known = this.proofOf(lesson, step, task.goal);
    const proof = known?.answer === "" ? { ...known, answer } : known;
    this.changeTask(lesson, step, task, { answer, proof });
    const solved = this.#heldBack.get(taskKeys(lesson, step, task.goal)[0]);
    if (solved) this.addTask(lesson, step, task.goal, solved);
  }

  // ---- Predictions -----------------------------------------------------------------------

  /** What the learner has predicted, perhaps for a question that the lesson no longer asks. */
  predicted(lesson: Lesson): Predicted | undefined {
    return answerCalled(lesson, this.#entries.get(lesson.name));
  }

  /** The index of the option that the learner chose in the lesson's present prediction, or -1. */
  answerTo(lesson: Lesson): number {
    const predicted = this.predicted(lesson);
    return predicted && predicted.prediction === lesson.prediction ? predicted.chosen : -1;
  }

  answer({ name }: Lesson, option: string): void {
    this.#entries.set(name, option);
    this.#save();
  }

  // ---- The whole record ------------------------------------------------------------------

  /** The name of the lesson in which the learner last worked; empty if there is none. */
  get latestLesson(): string {
    return [...this.#entries.keys()].at(-1)?.split("/")[0] ?? "";
  }

  /** Makes many changes, and stores them once. */
  inBatch(change: () => void): void {
    const { revision } = this;
    this.#isInBatch = true;
    try {
      change();
    } finally {
      this.#isInBatch = false;
      if (this.revision !== revision) this.#save();
    }
  }

  reset(): void {
    for (const key of this.#entries.keys()) this.#store.erase(proofKey(key));
    this.#entries.clear();
    this.#heldBack.clear();
    this.#store.erase(STORAGE_KEY);
    this.revision += 1;
  }

  #save(): void {
    this.revision += 1;
    if (!this.#isInBatch)
      this.#store.write(STORAGE_KEY, JSON.stringify(Object.fromEntries(this.#entries)));
  }
}

function inMemory(): Store {
  const values = new Map<string, string>();
  return {
    read: (key) => values.get(key),
    write: (key, value) => void values.set(key, value),
    erase: (key) => void values.delete(key),
  };
}
