// Small lessons and a browser's storage, for the tests of progress.
import { vi } from "vitest";
import type { Task } from "../web/player/scenario/tasks.js";
import type { Course, CourseRoute, Lesson, LessonTask, Step } from "../web/site/course/model.js";
import type { ProgressFile } from "../web/site/course/progress-file.js";

export const taskWith = (goal: string, was: readonly string[] = []): Task => ({
  goal,
  line: 1,
  hints: [],
  solution: "",
  explanation: "",
  rules: [],
  was,
});

export const stepWith = (title: string, text: string, tasks: readonly LessonTask[]): Step => ({
  title,
  passages: [],
  text,
  scenarios: [],
  tasks,
  closing: [],
});

export const lessonWith = (name: string, steps: readonly Step[]): Lesson => ({
  name,
  title: name,
  isChallenge: false,
  isOptional: false,
  minutes: 1,
  body: [],
  steps,
  takeaway: [],
  realSystems: [],
  readNext: [],
  sources: [],
  protocols: [],
  terms: [],
});

export const courseWith = (lessons: readonly Lesson[], routes: CourseRoute[] = []): Course => ({
  chapters: [{ number: 1, title: "One", introduction: "", lessons }],
  routes,
  semester: [],
  terms: [],
});

export const fileWith = (fields: Partial<ProgressFile>): ProgressFile => ({
  version: 2,
  name: "",
  exported: "",
  predictions: new Map(),
  tasks: new Map(),
  answers: new Map(),
  watched: new Set(),
  doneEarlier: new Set(),
  reached: new Set(),
  reviews: new Map(),
  places: new Map(),
  versions: new Map(),
  designs: new Map(),
  goals: new Map(),
  ...fields,
});

/** Loads the modules afresh, as a page does, over a storage that holds `room` characters. */
export async function openBrowser(stored = new Map<string, string>(), room = Infinity) {
  const setItem = (key: string, value: string): void => {
    if ([...new Map(stored).set(key, value)].flat().join("").length > room) throw new Error("full");
    stored.set(key, value);
  };
  const methods = {
    getItem: stored.get.bind(stored),
    removeItem: stored.delete.bind(stored),
    setItem,
  };
  const localStorage = new Proxy(methods, {
    ownKeys: () => [...stored.keys()],
    getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }),
  });
  vi.stubGlobal("window", { localStorage, addEventListener: () => undefined });
  vi.resetModules();
  return {
    stored,
    ...(await import("../web/player/features/design/saved-designs.js")),
    ...(await import("../web/player/features/tasks/own-exercise.js")),
    ...(await import("../web/shared/versions.js")),
    ...(await import("../web/site/course/places.js")),
    ...(await import("../web/site/course/progress.js")),
    ...(await import("../web/site/course/resume.js")),
    ...(await import("../web/site/course/review.js")),
    ...(await import("../web/site/course/saved-code.js")),
    ...(await import("../web/site/course/transfer.js")),
  };
}

export type Browser = Awaited<ReturnType<typeof openBrowser>>;
