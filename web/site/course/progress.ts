// The reader's answers and completed tasks. They stay in this browser, or last only as long as the
// page where storage is forbidden.

import type { Lesson, Step } from "./model.js";
import { proofOf } from "./proof.js";
import { readJson, write } from "./store.js";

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

// Keys hold words, not positions, so that progress survives when lessons are reordered.
const taskKey = (lesson: Lesson, step: Step, goal: string): string =>
  `${lesson.name}/${step.title}/${goal}`;

class Progress {
  #entries = stored();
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

  hasTask(lesson: Lesson, step: Step, goal: string): boolean {
    return this.#entries.has(taskKey(lesson, step, goal));
  }

  addTask(lesson: Lesson, step: Step, goal: string, solved?: Solved): void {
    const key = taskKey(lesson, step, goal);
    if (solved?.usedSolution && this.hasTask(lesson, step, goal)) return;
    this.#entries.set(key, "");
    this.#save();
    if (solved)
      write(
        `proof.${key}`,
        JSON.stringify(proofOf(step.text, solved.scenario, solved.usedSolution)),
      );
  }

  /** Whether the task has only ever been done with "Run the solution". */
  usedSolution(lesson: Lesson, step: Step, goal: string): boolean {
    const proof = readJson(`proof.${taskKey(lesson, step, goal)}`);
    return this.hasTask(lesson, step, goal) && Reflect.get(Object(proof), "usedSolution") === true;
  }

  tasksDone(lesson: Lesson, step: Step): number {
    return step.tasks.filter(({ goal }) => this.hasTask(lesson, step, goal)).length;
  }

  isDone(lesson: Lesson): boolean {
    return lesson.steps.every((step) => this.tasksDone(lesson, step) === step.tasks.length);
  }

  lessonsDone(lessons: readonly Lesson[]): number {
    return lessons.filter((lesson) => this.isDone(lesson)).length;
  }

  /** The index of the option that the reader predicted, or -1. */
  answerTo({ name, prediction }: Lesson): number {
    return prediction?.options.indexOf(this.#entries.get(name) ?? "") ?? -1;
  }

  answer({ name }: Lesson, option: string): void {
    this.#entries.set(name, option);
    this.#save();
  }

  /** The lesson to go on with: the first unfinished one from where the reader last worked. */
  nextLesson(lessons: readonly Lesson[]): Lesson | undefined {
    const [latest] = [...this.#entries.keys()].at(-1)?.split("/") ?? [];
    const from = lessons.findIndex(({ name }) => name === latest);
    return [...lessons.slice(Math.max(0, from)), ...lessons].find((lesson) => !this.isDone(lesson));
  }

  reset(): void {
    this.#entries.clear();
    this.#save();
  }

  #save(): void {
    this.revision += 1;
    write(STORAGE_KEY, JSON.stringify(Object.fromEntries(this.#entries)));
  }
}

export const progress = new Progress();
