import { afterEach, expect, test, vi } from "vitest";
import { fileWith, lessonWith, openBrowser, stepWith, taskWith } from "../course-parts.js";

const TEXT = "protocol maelstrom\n| starter();\n";
const step = stepWith("Step", TEXT, [taskWith("Win.", ["Old step/Old goal."]), taskWith("Lose.")]);
const lesson = {
  ...lessonWith("lesson", [step]),
  prediction: {
    step: 0,
    question: [],
    options: ["Yes", "No"],
    was: [[], ["Never"]],
    answer: 0,
    explanation: [],
  },
};
const own = { scenario: `${TEXT}loss 1%\n`, usedSolution: false };
const given = { scenario: `${TEXT}loss 2%\n`, usedSolution: true };
const formerStorage = () =>
  new Map([["happens-before.course", '{"lesson":"Never","lesson/Old step/Old goal.":""}']]);

afterEach(() => vi.unstubAllGlobals());

test("solving a task oneself replaces the given solution, but never the reverse", async () => {
  const { progress, stored } = await openBrowser();
  progress.addTask(lesson, step, "Win.", given);
  expect(progress.usedSolution(lesson, step, "Win.")).toBe(true);
  progress.addTask(lesson, step, "Win.", own);
  progress.addTask(lesson, step, "Win.", given);
  const reloaded = (await openBrowser(stored)).progress;
  expect(reloaded.proofOf(lesson, step, "Win.")).toEqual({
    version: 2,
    patch: [" protocol maelstrom", "+loss 1%"],
    usedSolution: false,
  });
  reloaded.reset();
  expect([...stored.values()]).toEqual([]);
});

test("progress under a former wording counts, and stays stored", async () => {
  const { progress, stored } = await openBrowser(formerStorage());
  expect(progress.tasksDone(lesson, step)).toBe(1);
  expect(progress.answerTo(lesson)).toBe(1);
  progress.addTask(lesson, step, "Win.", given);
  expect(progress.usedSolution(lesson, step, "Win.")).toBe(false);
  progress.addTask(lesson, step, "Win.", own);
  expect(progress.proofOf(lesson, step, "Win.")).toBeDefined();
  expect(stored.get("happens-before.course")).toContain("Old step/Old goal.");
});

test("progress that a full store rejects can still be exported", async () => {
  const { progress, keep, collect, stored } = await openBrowser(new Map(), 60);
  progress.addTask(lesson, step, "Win.", own);
  keep("code.lesson/Step", "mine();");
  expect([...stored.keys()]).toEqual(["happens-before.course"]);
  const { tasks, versions } = collect([lesson], "Ada", "everything");
  expect(tasks.get("lesson/Step/Win.")?.patch).toContain("+loss 1%");
  expect(versions.get("code.lesson/Step")).toMatchObject([{ text: "mine();" }]);
});

test("an export restores tasks, predictions and code in another browser", async () => {
  const home = await openBrowser(formerStorage());
  home.progress.addTask(lesson, step, "Lose.", given);
  home.keep("code.lesson/Step", "mine();");
  const file = home.collect([lesson], "Ada", "everything");
  const { merge, collect } = await openBrowser();
  expect(merge(file, [lesson])).toMatchObject({ tasks: 2, programs: 1, unknown: 0 });
  expect({ ...collect([lesson], "Ada", "everything"), exported: file.exported }).toEqual(file);
  expect(merge(file, [lesson])).toMatchObject({ tasks: 0, programs: 0, updated: 0 });
});

test("an import never removes progress", async () => {
  const { progress, keep, savedCode, merge } = await openBrowser();
  progress.addTask(lesson, step, "Win.", own);
  progress.addTask(lesson, step, "Lose.", given);
  progress.answer(lesson, "Yes");
  keep("code.lesson/Step", "local();");
  const theirs = { version: 2, patch: ["+loss 3%"], usedSolution: false };
  const merged = merge(
    fileWith({
      predictions: new Map([["lesson", "No"]]),
      tasks: new Map(
        ["lesson/Old step/Old goal.", "lesson/Step/Lose.", "x/y/z"].map((key) => [key, theirs]),
      ),
      versions: new Map([["code.lesson/Old step", [{ text: "imported();", savedMs: 0 }]]]),
    }),
    [lesson],
  );
  expect(merged).toMatchObject({ tasks: 0, unknown: 1 });
  expect(savedCode(lesson, step)).toBe("local();");
  expect(progress.answerTo(lesson)).toBe(0);
  expect(progress.usedSolution(lesson, step, "Win.")).toBe(false);
  expect(progress.proofOf(lesson, step, "Lose.")).toEqual(theirs);
});
