import { afterEach, expect, test, vi } from "vitest";
import { lessonWith, openBrowser, stepWith, taskWith } from "../course-parts.js";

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
  expect([...stored.values()]).toEqual(["{}"]);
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
  const { progress, setCodeOfStep, collect, stored } = await openBrowser(new Map(), 60);
  progress.addTask(lesson, step, "Win.", own);
  setCodeOfStep(lesson, step, "mine();");
  expect([...stored.keys()]).toEqual(["happens-before.course"]);
  const { tasks, code } = collect([lesson], "Ada");
  expect(tasks.get("lesson/Step/Win.")?.patch).toContain("+loss 1%");
  expect([...code]).toEqual([["lesson/Step", "mine();"]]);
});

test("an export restores tasks, predictions and code in another browser", async () => {
  const home = await openBrowser(formerStorage());
  home.progress.addTask(lesson, step, "Lose.", given);
  home.setCodeOfStep(lesson, step, "mine();");
  const file = home.collect([lesson], "Ada");
  const { merge, collect } = await openBrowser();
  expect(merge(file, [lesson])).toEqual({ tasks: 2, programs: 1, unknown: 0, conflicts: [] });
  expect({ ...collect([lesson], "Ada"), exported: file.exported }).toEqual(file);
  expect(merge(file, [lesson])).toEqual({ tasks: 0, programs: 0, unknown: 0, conflicts: [] });
});

test("an import never removes progress", async () => {
  const { progress, setCodeOfStep, savedCode, merge } = await openBrowser();
  progress.addTask(lesson, step, "Win.", own);
  progress.addTask(lesson, step, "Lose.", given);
  progress.answer(lesson, "Yes");
  setCodeOfStep(lesson, step, "local();");
  const theirs = { version: 2, patch: ["+loss 3%"], usedSolution: false };
  const merged = merge(
    {
      version: 2,
      name: "Ada",
      exported: "",
      predictions: new Map([["lesson", "No"]]),
      tasks: new Map(
        ["lesson/Old step/Old goal.", "lesson/Step/Lose.", "x/y/z"].map((key) => [key, theirs]),
      ),
      code: new Map([["lesson/Old step", "imported();"]]),
    },
    [lesson],
  );
  const conflicts = [{ lesson, step, local: "local();", imported: "imported();" }];
  expect(merged).toEqual({ tasks: 0, programs: 0, unknown: 1, conflicts });
  expect(savedCode(lesson, step)).toBe("local();");
  expect(progress.answerTo(lesson)).toBe(0);
  expect(progress.proofOf(lesson, step, "Win.")?.patch).toContain("+loss 1%");
  expect(progress.proofOf(lesson, step, "Lose.")).toEqual(theirs);
});
