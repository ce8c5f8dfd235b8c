// The progress and the addresses in tests/stored still lead to the same steps of the course.
import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { withSolution } from "../../web/player/scenario/tasks.js";
import { stepCalled } from "../../web/site/answers/origin.js";
import { tasksOf } from "../../web/site/course/claims.js";
import { Itinerary } from "../../web/site/course/itinerary.js";
import { answerCalled, taskKeys, wordsOf } from "../../web/site/course/keys.js";
import { lessonsOf } from "../../web/site/course/library.js";
import { isScored } from "../../web/site/course/model.js";
import { readProgressFile } from "../../web/site/course/progress-file.js";
import { scenarioOf } from "../../web/site/course/proof.js";
import { routeOf } from "../../web/site/common/routes.js";
import { openBrowser } from "../course-parts.js";

const read = (path: string) => readFileSync(`tests/stored/${path}`, "utf8");
const json = (path: string) => JSON.parse(read(path));
const STORAGE: Record<string, string> = json("browser-1/progress-and-code.json");
const KEYS = Object.keys(JSON.parse(STORAGE["happens-before.course"] ?? ""));
/** The titles of each lesson's steps, in the order of their addresses. */
const STEPS: Record<string, string[]> = json("link-1/course-steps.json");

const { course } = compileCourse();
const lessons = lessonsOf(course);
const tasks = tasksOf(lessons);
const tasksWith = (key: string) =>
  tasks.filter(({ lesson, step, task }) => taskKeys(lesson, step, task.goal).includes(key));

/** An option may have been reworded. */
const inPresentWords = (predictions: Record<string, string>) =>
  Object.fromEntries(
    lessons.flatMap((lesson) => {
      const words = predictions[lesson.name];
      const predicted = answerCalled(lesson, words);
      return words ? [[lesson.name, predicted ? wordsOf(predicted) : "lost"]] : [];
    }),
  );

afterEach(() => vi.unstubAllGlobals());

test("all 96 lessons stay done, and reading them changes nothing that is stored", async () => {
  const { progress, stored } = await openBrowser(new Map(Object.entries(STORAGE)));
  const done = lessons.filter((lesson) => progress.isDone(lesson)).map(({ name }) => name);
  expect(Object.keys(STEPS)).toHaveLength(96);
  expect(Object.keys(STEPS).filter((name) => !done.includes(name))).toEqual([]);
  expect(Object.fromEntries(stored)).toEqual(STORAGE);
});

test("every stored key leads to a task", () => {
  expect(KEYS.filter((key) => tasksWith(key).length === 0)).toEqual([]);
});

test("the saved program opens", async () => {
  const { savedCode } = await openBrowser(new Map(Object.entries(STORAGE)));
  const first = tasks.find(({ lesson }) => lesson.name === "write-a-node");
  expect(first && savedCode(first.lesson, first.step)).toContain("// my saved program");
});

test.each([
  ["progress-1/basic.json", 44],
  ["progress-1/used-solution.json", 48],
  ["progress-1/answers.json", 7],
  ["progress-1/essentials-12.json", 31],
  ["progress-1/essentials-15.json", 34],
  ["progress-2/both-versions.json", 10],
])("%s is imported with its %i tasks and its predictions", async (path, count) => {
  const content = read(path);
  const file = await readProgressFile(new File([content], "progress.json"));
  const { merge, collect } = await openBrowser();
  expect(merge(file, lessons)).toMatchObject({ tasks: count, programs: 0, unknown: 0 });
  const { predictions, tasks: proofs } = collect(lessons, "", "everything");
  expect(Object.fromEntries(predictions)).toEqual(inPresentWords(JSON.parse(content).predictions));
  expect([...proofs.values()].filter(Boolean)).toHaveLength(count);
  expect(new Set(proofs.values())).toEqual(new Set(file.tasks.values()));
});

test.each([
  ["browser-1/designs-and-review.json", 48, "progress-1/used-solution.json"],
  ["browser-1/answers.json", 7, "progress-1/answers.json"],
  ["browser-1/both-versions.json", 10, "progress-2/both-versions.json"],
])("%s has the %i tasks and the predictions of %s", async (path, count, file) => {
  const storage = json(path);
  const { collect, progress, stored } = await openBrowser(new Map(Object.entries(storage)));
  const { predictions, tasks: proofs } = collect(lessons, "", "everything");
  const exported = json(file);
  expect(Object.fromEntries(predictions)).toEqual(inPresentWords(exported.predictions));
  expect([...proofs.values()].filter(Boolean)).toHaveLength(count);
  const predicted = lessons.filter(({ name }) => predictions.has(name));
  expect(predicted.filter((it) => !progress.isDone(it) || !progress.predicted(it))).toEqual([]);
  expect(Object.fromEntries(stored)).toEqual(storage);
});

test("an export has version 2, and each proof keeps the version that it was found under", async () => {
  const content = read("progress-2/both-versions.json");
  const file = await readProgressFile(new File([content], "progress.json"));
  const versions = [...file.tasks.values()].map((proof) => proof?.version);
  expect(new Set(versions)).toEqual(new Set([1, 2]));
  const home = await openBrowser(new Map(Object.entries(json("browser-1/both-versions.json"))));
  expect(home.collect(lessons, "", "everything")).toMatchObject({ version: 2, tasks: file.tasks });
  const { merge, collect } = await openBrowser();
  merge(file, lessons);
  expect(collect(lessons, "", "everything").tasks).toEqual(file.tasks);
});

test("essentials that were done stay done, with the tasks and predictions of their file", async () => {
  const storage = json("browser-1/essentials-12.json");
  const { collect, progress, stored } = await openBrowser(new Map(Object.entries(storage)));
  const { predictions, tasks: proofs } = collect(lessons, "", "everything");
  const exported = json("progress-1/essentials-12.json");
  expect(Object.fromEntries(predictions)).toEqual(inPresentWords(exported.predictions));
  expect([...proofs.values()].filter(Boolean)).toHaveLength(31);
  const essentials = Itinerary.called(course, "essentials");
  expect(essentials && progress.lessonsDoneIn(essentials)).toBe(12);
  expect(Object.fromEntries(stored)).toEqual(storage);
});

test("the file of a finished route finishes it in another browser", async () => {
  const content = read("progress-1/essentials-12.json");
  const { merge, progress } = await openBrowser();
  merge(await readProgressFile(new File([content], "progress.json")), lessons);
  expect(
    progress.lessonsDoneIn(Itinerary.called(course, "essentials") ?? expect.unreachable()),
  ).toBe(12);
});

test("a browser with places and versions, and its file, hold the same work", async () => {
  const file = await readProgressFile(new File([read("progress-2/everything.json")], "a.json"));
  const { collect, startAddress } = await openBrowser(
    new Map(Object.entries(json("browser-1/places-and-versions.json"))),
  );
  expect({ ...collect(lessons, file.name, "everything"), exported: file.exported }).toEqual(file);
  expect(startAddress(course)).toBe("#route/essentials/no-reply/2");
  expect([file.versions.size, file.designs.size, file.tasks.size]).not.toContain(0);
});

test("stored answers to questions are kept, and so is the one to ask again", async () => {
  const storage = json("browser-1/answers.json");
  const { collect } = await openBrowser(new Map(Object.entries(storage)));
  const answers = [...collect(lessons, "", "everything").tasks.values()].flatMap(
    (proof) => proof?.answer ?? [],
  );
  expect(answers).toEqual(["It keeps sending its request", "All six"]);
  const { missedAmong } = await import("../../web/site/course/review.js");
  expect(missedAmong(lessons).map(({ name }) => name)).toEqual(["idempotency"]);
});

test("every stored address opens the step that has its tasks", () => {
  const lost = Object.entries(STEPS).flatMap(([name, titles]) =>
    titles.flatMap((title, index) => {
      const address = `#course/${name}/${index + 1}`;
      const route = routeOf(address);
      const lesson = lessons.find((it) => route.kind === "lesson" && it.name === route.name);
      const step = route.kind === "lesson" ? lesson?.steps[route.place] : undefined;
      const heirs = KEYS.filter((key) => key.startsWith(`${name}/${title}/`)).flatMap(tasksWith);
      // A step without tasks is identified only by its position between the others.
      const isSame = heirs.length === 0 || heirs.some((heir) => heir.step === step);
      return step && isSame ? [] : address;
    }),
  );
  expect(lost).toEqual([]);
});

test("the proofs of the whole course take a tenth of a browser's storage at most", async () => {
  const { progress, stored } = await openBrowser();
  for (const { lesson, step, task } of tasks) {
    const { goal, solution, program } = task;
    const scenario =
      program === undefined
        ? withSolution(step.text, solution)
        : scenarioOf(step.text, { version: 2, patch: [], program, usedSolution: false });
    progress.addTask(lesson, step, goal, { scenario, usedSolution: false });
  }
  expect(stored.size).toBe(tasks.filter(({ task }) => isScored(task)).length + 1);
  expect([...stored].flat().join("").length).toBeLessThan(500_000);
});

test("a link to an answer is judged by the step that it was made for", () => {
  const lesson = lessons.find(({ name }) => name === "no-reply");
  const [[present], [former]] = [lesson?.steps ?? [], lesson?.formerSteps ?? []];
  expect(stepCalled(lessons, "no-reply/1", former?.text)?.step.title).toBe("The normal case");
  expect(stepCalled(lessons, "no-reply/1", present?.text)?.step.title).toBe("One payment");
});
