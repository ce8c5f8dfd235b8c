// The teachers' gradebook and shared answers, with the real engine and the real course.
import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { Engine, loadAllProtocols, loadEngine, Refused } from "../../web/engine/engine.js";
import { withSolution } from "../../web/player/scenario/tasks.js";
import { stepAnsweredBy, stepCalled, withPresentGoals } from "../../web/site/answers/origin.js";
import { replay } from "../../web/site/answers/replay.js";
import type { Answer } from "../../web/site/answers/replay.js";
import { tasksOf } from "../../web/site/course/claims.js";
import type { CourseTask } from "../../web/site/course/claims.js";
import { taskKeys } from "../../web/site/course/keys.js";
import { lessonsOf } from "../../web/site/course/library.js";
import { readProgressFile } from "../../web/site/course/progress-file.js";
import { proofOf } from "../../web/site/course/proof.js";
import type { Proof } from "../../web/site/course/proof.js";
import { lessonsCsv, predictionsCsv, tasksCsv } from "../../web/site/teachers/csv.js";
import { Gradebook, tallyOf } from "../../web/site/teachers/gradebook.js";
import { lessonWith, openBrowser, stepWith, taskWith } from "../course-parts.js";
import { sample } from "../sample.js";

await Promise.all([loadEngine(), loadAllProtocols()]);

const TEXT = 'protocol raft\nend 1s\ngoal "Pause a server." after 1 pause\n';
const task = {
  ...taskWith("Pause a server.", ["Old/Pause one."]),
  line: 3,
  rules: ["forbids: loss"],
};
const step = stepWith("Pauses", TEXT, [task]);
const lesson = lessonWith("faults", [step]);
const KEY = "faults/Pauses/Pause a server.";
const PAUSE = "+at 5ms pause n1";

const fileOf = (name: string, tasks: [string, Proof | null][]) => ({
  name,
  exported: "",
  predictions: new Map(),
  tasks: new Map(tasks),
  code: new Map(),
});

/** Grades everything, and returns how many replays that took. */
async function gradeAll(gradebook: Gradebook): Promise<number> {
  let replays = 0;
  const play = async (answer: Answer) => {
    replays += 1;
    await loadEngine(answer.scenario);
    try {
      return replay(Engine, answer);
    } catch (error: unknown) {
      if (error instanceof Refused) return { problem: error.message };
      throw error;
    }
  };
  while (await gradebook.gradeNext(play));
  return replays;
}

const own = (...patch: string[]): Proof => ({ patch, usedSolution: false });
const EASIER = ['-goal "Pause a server." after 1 pause', '+goal "Pause a server." leader'];

test.each([
  [
    "a right answer",
    own(PAUSE),
    { status: "verified", changes: [{ before: "", after: "at 5ms pause n1" }] },
  ],
  ["the given solution", { ...own(PAUSE), usedSolution: true }, { status: "solution" }],
  ["older progress", null, { status: "unproven" }],
  ["an empty claim", own(), { status: "failed", reason: "The run does not reach the goal." }],
  [
    "a forbidden change",
    own("+loss 1%", PAUSE),
    { status: "failed", reason: expect.stringMatching(/loss/) },
  ],
  [
    "an easier goal",
    own(...EASIER),
    { status: "failed", reason: expect.stringMatching(/goal.*changed/) },
  ],
  ["a rule of one's own", own("+# allows: loss", "+loss 1%", PAUSE), { status: "failed" }],
  ["nonsense", own("+explode n1"), { status: "failed", reason: expect.stringMatching(/explode/) }],
])("the grade of %s", async (_, proof, grade) => {
  const gradebook = new Gradebook([lesson]);
  gradebook.add("a.json", fileOf("Ada", [[KEY, proof]]));
  await gradeAll(gradebook);
  expect(gradebook.learners[0]?.entries.get(task)?.grade).toMatchObject(grade);
});

test("equal answers are replayed once, former wording counts, and a file is added once", async () => {
  const gradebook = new Gradebook([lesson]);
  const bob = fileOf("Bob", [
    ["faults/Old/Pause one.", own(PAUSE)],
    ["x/y/z", null],
  ]);
  for (const file of [bob, fileOf("Ada", [[KEY, own(PAUSE)]]), bob]) gradebook.add("a.json", file);
  expect(await gradeAll(gradebook)).toBe(1);
  const rows = gradebook.learners.map((it) => [
    it.name,
    tallyOf(it, [lesson]).verified,
    it.unknown,
  ]);
  expect(rows).toEqual([
    ["Ada", 1, 0],
    ["Bob", 1, 1],
  ]);
});

test.each([
  ['=HYPERLINK("x","y")', `"'=HYPERLINK(""x"",""y"")"`],
  ["+1", `"'+1"`],
  ["-1", `"'-1"`],
  ["@SUM(A1)", `"'@SUM(A1)"`],
  ["Ada;=1,\n=2", `"Ada;=1,\n=2"`],
])("the name %j stays text in the CSV", async (name, cell) => {
  const gradebook = new Gradebook([lesson]);
  gradebook.add("=a.json", fileOf(name, [[KEY, own(PAUSE)]]));
  await gradeAll(gradebook);
  const chapters = [{ number: 1, title: "One", introduction: "", lessons: [lesson] }];
  const start = `${cell},"'=a.json",1,"faults"`;
  expect(lessonsCsv(gradebook.learners, chapters).split("\r\n")[1]).toBe(`${start},1,1,0,0,0,""`);
  expect(tasksCsv(gradebook.learners, chapters).split("\r\n")[1]).toMatch(
    `${start},"Pauses","Pause a server.","Verified",`,
  );
});

test("a link without an origin is recognised by its goals, even in their former wording", () => {
  const old = `${TEXT.replace("Pause a server.", "Pause one.")}loss 1%\n`;
  expect(stepAnsweredBy([lesson], old)).toEqual({ lesson, step });
  expect(withPresentGoals(old, step)).toBe(`${TEXT}loss 1%\n`);
  for (const other of [TEXT, "protocol raft\n", old.replace("one.", "two.")])
    expect(stepAnsweredBy([lesson], other)).toBeUndefined();
  expect(stepCalled([lesson], "faults/1")).toEqual({ lesson, step });
  expect(stepCalled([lesson], "faults/2")).toBeUndefined();
});

const lessons = lessonsOf(compileCourse().course);

function solved({
  lesson: its,
  step: at,
  task: { goal, solution, program },
}: CourseTask): [string, Proof] {
  const proof =
    program === undefined
      ? proofOf(at.text, withSolution(at.text, solution), false)
      : { ...own(), program };
  return [taskKeys(its, at, goal)[0], proof];
}

test.each(sample(lessons, 8))(
  "the solutions of $name are verified from their proofs",
  // A stage of the Raft lab plays all its seeds.
  { timeout: 600_000 },
  async (real) => {
    const gradebook = new Gradebook([real]);
    gradebook.add("a.json", fileOf("Ada", tasksOf([real]).map(solved)));
    await gradeAll(gradebook);
    const entries = [...(gradebook.learners[0]?.entries.values() ?? [])];
    expect(
      entries.map(({ claim, grade }) => [claim.task.goal, grade.reason ?? grade.status]),
    ).toEqual(tasksOf([real]).map((it) => [it.task.goal, "verified"]));
  },
);

test.each([
  ["basic.json", 44, []],
  ["used-solution.json", 47, ["solution"]],
  ["answers.json", 6, ["failed"]],
  ["essentials-12.json", 25, Array<string>(6).fill("failed")],
  ["essentials-15.json", 34, []],
])("the stored %s has its %i verified answers", async (name, verified, others) => {
  const content = readFileSync(`tests/stored/progress-1/${name}`, "utf8");
  const gradebook = new Gradebook(lessons);
  gradebook.add("a.json", await readProgressFile(new File([content], "a.json")));
  await gradeAll(gradebook);
  const entries = [...(gradebook.learners[0]?.entries.values() ?? [])];
  expect(entries).toHaveLength(verified + others.length);
  expect(entries.map(({ grade }) => grade.status).filter((it) => it !== "verified")).toEqual(
    others,
  );
});

test("a question's first answer is graded, watching is not, and earlier proofs count as they did", async () => {
  const asking = { ...task, question: { options: ["Two", "Four"], answer: 1 } };
  const watching = { ...taskWith("Watch."), solution: "watch" };
  const both = stepWith("Pauses", TEXT, [asking, watching]);
  const course = [lessonWith("faults", [both])];
  const [only = lesson] = course;
  const gradebook = new Gradebook(course);
  const how = { scenario: `${TEXT}at 5ms pause n1\n`, usedSolution: false };
  for (const [name, place] of Object.entries({ right: 1, silent: -1, wrong: 0 })) {
    const { progress, collect } = await openBrowser();
    progress.addTask(only, both, asking.goal, how);
    expect(progress.isDone(only)).toBe(false);
    if (place >= 0) progress.answerTask(only, both, asking, place);
    expect(progress.isDone(only)).toBe(place >= 0);
    // Neither watching nor solving it again changes the grade.
    progress.addTask(only, both, watching.goal, how);
    progress.addTask(only, both, asking.goal, how);
    gradebook.add(name, collect(course, name));
  }
  vi.unstubAllGlobals();
  gradebook.add(
    "z",
    fileOf("z", [
      [KEY, own(PAUSE)],
      ["faults/Pauses/Watch.", null],
    ]),
  );
  await gradeAll(gradebook);
  expect(gradebook.learners.map((it) => tallyOf(it, course))).toMatchObject([
    { all: 1, verified: 1 },
    { all: 1, failed: 1 },
    { all: 1, failed: 1 },
    { all: 2, verified: 1, unproven: 1 },
  ]);
  expect(gradebook.learners[2]?.entries.get(asking)?.grade.reason).toContain(
    "“Two” instead of “Four”",
  );
});

const realCourse = compileCourse().course;
const realLessons = lessonsOf(realCourse);
const formerTasks = tasksOf(realLessons.map((it) => ({ ...it, steps: it.formerSteps ?? [] })));

test.each(formerTasks.map((it) => ({ ...it, name: `${it.lesson.name}: ${it.task.goal}` })))(
  "the answer to a task that has been replaced is still graded by it: $name",
  async (former) => {
    const { solution, question, goal } = former.task;
    const [key] = taskKeys(former.lesson, former.step, goal);
    const proof = proofOf(former.step.text, withSolution(former.step.text, solution), false);
    const statusOf = async (answer: string | undefined) => {
      const gradebook = new Gradebook(realLessons);
      gradebook.add("a.json", fileOf("A", [[key, answer ? { ...proof, answer } : proof]]));
      await gradeAll(gradebook);
      return [...(gradebook.learners[0]?.entries.values() ?? [])].map(({ grade }) => grade.status);
    };
    expect(await statusOf(question?.options[question.answer])).toEqual(["verified"]);
    if (question)
      expect(await statusOf(question.options.at(question.answer - 1))).toEqual(["failed"]);
  },
);

test("an answer to a prediction that has been replaced is reported under its own question", () => {
  const gradebook = new Gradebook(realLessons);
  const predictions = new Map([["quorums", "One"]]);
  gradebook.add("a.json", { ...fileOf("A", []), predictions });
  const rows = predictionsCsv(gradebook.learners, realCourse.chapters).split("\r\n");
  expect(rows.filter((it) => it.includes("N = 5 replicas"))).toEqual([
    expect.stringMatching(/,"One","Right"$/),
  ]);
});
