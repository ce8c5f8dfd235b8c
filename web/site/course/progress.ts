// The reader's answers and completed tasks. They stay in this browser, or last only as long as the
// page where storage is forbidden.

import type { Itinerary } from "./itinerary.js";
import { answerCalled, taskKeys } from "./keys.js";
import { isScored } from "./model.js";
import type { Lesson, LessonTask, Predicted, Step } from "./model.js";
import { proofOf, readProof, VERSION } from "./proof.js";
import type { Proof } from "./proof.js";
import { erase, readJson, write } from "./store.js";

const STORAGE_KEY = "course";

function stored(): Map<string, string> {
  const entries = Object.entries(readJson(STORAGE_KEY) ?? {});
  return new Map(entries.map(([key, entry]) => [key, String(entry)]));
}

/** How a goal was reached. */
export interface Solved {
  readonly scenario: string;
  readonly usedSolution: boolean;
}

const proofKey = (taskKey: string): string => `proof.${taskKey}`;
const answerKey = (taskKey: string): string => `${taskKey}/answer`;
const seenKey = (taskKey: string): string => `${taskKey}/seen`;

class Progress {
  #entries = stored();
  /** By task: a solution that replaces earlier credit once its question has the right answer. */
  readonly #heldBack = new Map<string, Solved>();
  /** Grows with each change. */
  revision = 0;

  constructor() {
    // Without this, one tab would overwrite what another has saved.
    window.addEventListener("storage", () => {
      this.#entries = stored();
      this.revision += 1;
    });
  }

  get isEmpty(): boolean {
    return this.#entries.size === 0;
  }

  /** Whether the goal has been reached, or only watched if that is all that it takes. */
  hasTask(lesson: Lesson, step: Step, goal: string): boolean {
    const [key] = taskKeys(lesson, step, goal);
    return this.#entries.has(seenKey(key)) || this.hasCredit(lesson, step, goal);
  }

  /** Whether the task goes into a progress file. Earlier releases gave credit for watching too. */
  hasCredit(lesson: Lesson, step: Step, goal: string): boolean {
    return taskKeys(lesson, step, goal).some((key) => this.#entries.has(key));
  }

  addTask(lesson: Lesson, step: Step, goal: string, solved?: Solved): void {
    const task = step.tasks.find((it) => it.goal === goal);
    const [key] = taskKeys(lesson, step, goal);
    if (task && !isScored(task)) {
      this.#entries.set(seenKey(key), "");
      this.#save();
      return;
    }
    const proof = solved && proofOf(step.text, solved.scenario, solved.usedSolution);
    if (!proof || !task?.question) {
      this.addProof(lesson, step, goal, proof);
      return;
    }
    // Solving it again gives no second try at its question.
    const chosen = this.answerToTask(lesson, step, task);
    const answer = task.question.options[chosen] ?? "";
    if (chosen !== task.question.answer && this.#hasEarlierCredit(lesson, step, goal))
      this.#heldBack.set(key, solved);
    else this.addProof(lesson, step, goal, { ...proof, answer });
  }

  #hasEarlierCredit(lesson: Lesson, step: Step, goal: string): boolean {
    const version = this.proofOf(lesson, step, goal)?.version ?? 1;
    return version < VERSION && this.hasCredit(lesson, step, goal);
  }

  /** Marks a task as done. Only an answer of the learner's own replaces what is known about it. */
  addProof(lesson: Lesson, step: Step, goal: string, proof: Proof | undefined): void {
    if (this.hasCredit(lesson, step, goal) && (proof === undefined || proof.usedSolution)) return;
    const [key] = taskKeys(lesson, step, goal);
    this.#entries.set(key, "");
    if (proof?.answer !== undefined) this.#entries.set(answerKey(key), proof.answer);
    this.#save();
    // Each proof has a key of its own, so that a full store cannot take the ticks with it.
    if (proof) write(proofKey(key), JSON.stringify(proof));
    else erase(proofKey(key));
  }

  /** How a task was done. Progress from before proofs were kept has none. */
  proofOf(lesson: Lesson, step: Step, goal: string): Proof | undefined {
    const key = taskKeys(lesson, step, goal).find((it) => this.#entries.has(it));
    return key === undefined ? undefined : readProof(readJson(proofKey(key)), 1);
  }

  /** Whether the task has only ever been done with "Run the solution". */
  usedSolution(lesson: Lesson, step: Step, goal: string): boolean {
    return this.proofOf(lesson, step, goal)?.usedSolution ?? false;
  }

  /** A task with a question is done once that has been answered. */
  #isTaskDone(lesson: Lesson, step: Step, { goal }: LessonTask): boolean {
    const isAsking = this.#entries.get(answerKey(taskKeys(lesson, step, goal)[0])) === "";
    return this.hasTask(lesson, step, goal) && !isAsking;
  }

  /** How many of a step's scored tasks are done. */
  tasksDone(lesson: Lesson, step: Step): number {
    return step.tasks.filter((it) => isScored(it) && this.#isTaskDone(lesson, step, it)).length;
  }

  /** A step that is only watched is done once it has been. */
  isStepDone(lesson: Lesson, step: Step): boolean {
    const scored = step.tasks.filter(isScored);
    return (scored.length > 0 ? scored : step.tasks).every((it) =>
      this.#isTaskDone(lesson, step, it),
    );
  }

  isDone(lesson: Lesson, steps = lesson.steps): boolean {
    return steps.every((step) => !step.tasks.some(isScored) || this.isStepDone(lesson, step));
  }

  /** Whether a lesson is done, ignoring the steps that the itinerary skips. */
  isDoneIn(itinerary: Itinerary, lesson: Lesson): boolean {
    return itinerary.waysThrough(lesson).some((steps) => this.isDone(lesson, steps));
  }

  lessonsDoneIn(itinerary: Itinerary, lessons = itinerary.lessons): number {
    return lessons.filter((lesson) => this.isDoneIn(itinerary, lesson)).length;
  }

  /** What the reader has predicted, perhaps for a question that the lesson no longer asks. */
  predicted(lesson: Lesson): Predicted | undefined {
    return answerCalled(lesson, this.#entries.get(lesson.name));
  }

  /** The index of the option that the reader chose in the lesson's present prediction, or -1. */
  answerTo(lesson: Lesson): number {
    const predicted = this.predicted(lesson);
    return predicted && predicted.prediction === lesson.prediction ? predicted.chosen : -1;
  }

  answer({ name }: Lesson, option: string): void {
    this.#entries.set(name, option);
    this.#save();
  }

  /** The index of the reader's answer to the question that a task asks, or -1. */
  answerToTask(lesson: Lesson, step: Step, { goal, question }: LessonTask): number {
    const answers = taskKeys(lesson, step, goal).map((key) => this.#entries.get(answerKey(key)));
    return question?.options.findIndex((option) => answers.includes(option)) ?? -1;
  }

  answerTask(lesson: Lesson, step: Step, { goal, question }: LessonTask, place: number): void {
    const [key] = taskKeys(lesson, step, goal);
    const answer = question?.options[place] ?? "";
    this.#entries.set(answerKey(key), answer);
    this.#save();
    const proof = this.proofOf(lesson, step, goal);
    if (proof?.answer === "") write(proofKey(key), JSON.stringify({ ...proof, answer }));
    const solved = this.#heldBack.get(key);
    if (solved) this.addTask(lesson, step, goal, solved);
  }

  /** The name of the lesson in which the reader last worked; empty if there is none. */
  get latestLesson(): string {
    return [...this.#entries.keys()].at(-1)?.split("/")[0] ?? "";
  }

  /** The lesson to go on with: the first unfinished one from where the reader last worked. */
  nextLesson(itinerary: Itinerary): Lesson | undefined {
    const { lessons } = itinerary;
    const latest = this.latestLesson;
    const from = lessons.findIndex(({ name }) => name === latest);
    return [...lessons.slice(Math.max(0, from)), ...lessons].find(
      (it) => !this.isDoneIn(itinerary, it),
    );
  }

  reset(): void {
    for (const key of this.#entries.keys()) erase(proofKey(key));
    this.#entries.clear();
    this.#heldBack.clear();
    this.#save();
  }

  #save(): void {
    this.revision += 1;
    write(STORAGE_KEY, JSON.stringify(Object.fromEntries(this.#entries)));
  }
}

export const progress = new Progress();
