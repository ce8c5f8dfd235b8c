// The teachers' gradebook and shared answers, with the real engine and the real course.
import { readFileSync } from "node:fs";
import { describe, expect, test, vi } from "vitest";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { Engine, loadAllProtocols, loadEngine, Refused } from "../../web/engine/engine.js";
import { withSolution } from "../../web/player/scenario/tasks.js";
import { stepAnsweredBy, stepCalled, withPresentGoals } from "../../web/site/answers/origin.js";
import { replay } from "../../web/site/answers/replay.js";
import type { Answer } from "../../web/site/answers/replay.js";
import { tasksOf } from "../../web/site/course/claims.js";
import type { CourseTask } from "../../web/site/course/claims.js";
import { Itinerary } from "../../web/site/course/itinerary.js";
import { taskKeys } from "../../web/site/course/keys.js";
import { lessonsOf } from "../../web/site/course/library.js";
import { isScored } from "../../web/site/course/model.js";
import type { Lesson } from "../../web/site/course/model.js";
import { readProgressFile } from "../../web/site/course/progress-file.js";
import { proofOf } from "../../web/site/course/proof.js";
import type { Proof } from "../../web/site/course/proof.js";
import { lessonsCsv, predictionsCsv, tasksCsv } from "../../web/site/teachers/csv.js";
import { Gradebook, tallyOf } from "../../web/site/teachers/gradebook.js";
import {
  courseWith,
  fileWith,
  lessonWith,
  openBrowser,
  stepWith,
  taskWith,
} from "../course-parts.js";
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

const fileOf = (name: string, tasks: [string, Proof | null][]) =>
  fileWith({ name, tasks: new Map(tasks) });

function allOf(some: readonly Lesson[]) {
  return { itinerary: new Itinerary(courseWith(some)), lessons: some };
}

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

async function gradeOf(course: readonly Lesson[], key: string, proof: Proof) {
  const gradebook = new Gradebook(course);
  gradebook.add("a.json", fileOf("Ada", [[key, proof]]));
  await gradeAll(gradebook);
  return gradebook.learners[0]?.entries.values().next().value?.grade;
}

const own = (...patch: string[]): Proof => ({ version: 2, patch, usedSolution: false });
const earlier = (proof: Proof): Proof => ({ ...proof, version: 1 });

const EASIER = ['-goal "Pause a server." after 1 pause', '+goal "Pause a server." leader'];

test.each([
  [
    "a right answer",
    own(PAUSE),
    { status: "verified", changes: [{ before: "", after: "at 5ms pause n1" }] },
  ],
  ["the given solution", { ...own(PAUSE), usedSolution: true }, { status: "solution" }],
  ["a right answer of version 1", earlier(own(PAUSE)), { status: "verified" }],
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
    tallyOf(it, allOf([lesson])).verified,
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
  const { itinerary } = allOf([lesson]);
  const start = `${cell},"'=a.json",1,"faults"`;
  expect(lessonsCsv(gradebook.learners, itinerary).split("\r\n")[1]).toBe(
    `${start},1,1,0,0,0,"",0,2,0,0,"Yes"`,
  );
  expect(tasksCsv(gradebook.learners, itinerary).split("\r\n")[1]).toMatch(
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
  task: { goal, solution, program, question },
}: CourseTask): [string, Proof] {
  const proof =
    program === undefined
      ? proofOf(at.text, withSolution(at.text, solution), false)
      : { ...own(), program };
  const answer = question?.options[question.answer];
  return [taskKeys(its, at, goal)[0], answer === undefined ? proof : { ...proof, answer }];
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
    ).toEqual(
      tasksOf([real]).flatMap((it) => (isScored(it.task) ? [[it.task.goal, "verified"]] : [])),
    );
  },
);

test.each([
  ["progress-1/basic.json", { verified: 32, earlier: 12 }],
  ["progress-1/used-solution.json", { verified: 21, earlier: 26, solution: 1 }],
  ["progress-1/answers.json", { verified: 2, earlier: 4, wrong: 1 }],
  ["progress-1/essentials-12.json", { verified: 21, earlier: 4, wrong: 6 }],
  ["progress-1/essentials-15.json", { verified: 34 }],
  ["progress-2/both-versions.json", { verified: 5, earlier: 4, wrong: 1 }],
])("the stored %s keeps its credit: %j", async (path, counts) => {
  const content = readFileSync(`tests/stored/${path}`, "utf8");
  const gradebook = new Gradebook(lessons);
  gradebook.add("a.json", await readProgressFile(new File([content], "a.json")));
  await gradeAll(gradebook);
  const { all: _, ...tally } = tallyOf(
    gradebook.learners[0] ?? expect.unreachable(),
    allOf(lessons),
  );
  expect(Object.fromEntries(Object.entries(tally).filter(([, count]) => count > 0))).toEqual(
    counts,
  );
});

test("a question's first answer is graded, watching is not, and only version 1 keeps its credit for either", async () => {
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
    gradebook.add(name, collect(course, name, "everything"));
  }
  vi.unstubAllGlobals();
  gradebook.add(
    "z",
    fileOf("z", [
      [KEY, earlier(own(PAUSE))],
      ["faults/Pauses/Watch.", null],
    ]),
  );
  const edited = fileOf("zz", [
    [KEY, own(PAUSE)],
    ["faults/Pauses/Watch.", own()],
  ]);
  gradebook.add("without its answer", edited);
  await gradeAll(gradebook);
  expect(gradebook.learners.map((it) => tallyOf(it, allOf(course)))).toMatchObject([
    { all: 1, verified: 1 },
    { all: 1, unanswered: 1 },
    { all: 1, wrong: 1 },
    { all: 2, earlier: 1, unproven: 1 },
    { all: 1, unanswered: 1 },
  ]);
  expect(gradebook.learners[2]?.entries.get(asking)?.grade.reason).toContain(
    "“Two” instead of “Four”",
  );
});

test.each([
  ["right", 1, { version: 2, answer: "Four" }, "verified"],
  ["wrong", 0, { version: 1 }, "earlier"],
])("earlier credit outlasts a new solution with a %s answer", async (_, place, proof, status) => {
  const asking = { ...task, question: { options: ["Two", "Four"], answer: 1 } };
  const at = stepWith("Pauses", TEXT, [asking]);
  const only = lessonWith("faults", [at]);
  const { progress, collect } = await openBrowser(
    new Map([
      ["happens-before.course", JSON.stringify({ [KEY]: "" })],
      [`happens-before.proof.${KEY}`, JSON.stringify({ patch: [PAUSE], usedSolution: false })],
    ]),
  );
  progress.addTask(only, at, task.goal, {
    scenario: `${TEXT}at 9ms pause n2\n`,
    usedSolution: false,
  });
  expect(progress.isDone(only)).toBe(true);
  progress.answerTask(only, at, asking, place);
  const exported = collect([only], "Ada", "everything").tasks.get(KEY) ?? expect.unreachable();
  vi.unstubAllGlobals();
  expect(exported).toMatchObject(proof);
  expect((await gradeOf([only], KEY, exported))?.status).toBe(status);
});

const programIn = (name: string) => readFileSync(`tests/faults/files/${name}.js`, "utf8");
const IDS_FROM_A_SERVICE = `const node = require("./node");
node.on("generate", async (request) => {
  const { ts } = await node.rpc("lin-tso", { type: "ts" });
  node.reply(request, { type: "generate_ok", id: ts });
});
node.main();`;

describe.each([
  ["2", IDS_FROM_A_SERVICE, /have used lin-tso/],
  ["3b", programIn("lab-broadcast-in-a-service"), /have used lin-kv/],
])("a program that skips the task of challenge %s", (name, program, why) => {
  const found = tasksOf(lessons).find((it) => it.step.text.includes(`set challenge ${name}\n`));
  const [key] = solved(found ?? expect.unreachable());

  test.each([[[]], [["+set judge-task off"]], [[`-set challenge ${name}`]]])(
    "fails with the patch %j",
    async (patch) => {
      expect((await gradeOf(lessons, key, { ...own(...patch), program }))?.status).toBe("failed");
    },
  );

  test("keeps the credit of version 1, with the reason", async () => {
    expect(await gradeOf(lessons, key, earlier({ ...own(), program }))).toMatchObject({
      status: "earlier",
      reason: expect.stringMatching(why),
    });
  });
});

test("a Raft lab's program that holds no election fails today", async () => {
  const found = tasksOf(lessons).find((it) => it.step.title === "Write the election");
  const [key] = solved(found ?? expect.unreachable());
  expect(
    await gradeOf(lessons, key, { ...own(), program: programIn("lab-no-election") }),
  ).toMatchObject({
    status: "failed",
    reason: expect.stringContaining("no election was judged"),
  });
});

const realCourse = compileCourse().course;
const realLessons = lessonsOf(realCourse);

const rowsOf = (csv: string) => csv.trim().split("\r\n").slice(1);

test.each(realCourse.routes)(
  "whoever does all of the route $name has all of its tasks",
  async (route) => {
    const itinerary = new Itinerary(realCourse, route);
    const { progress, collect } = await openBrowser();
    for (const it of itinerary.lessons)
      for (const at of itinerary.stepsOf(it)) {
        for (const { goal } of at.tasks) progress.addTask(it, at, goal);
        for (const asking of at.tasks.filter(({ question }) => question))
          progress.answerTask(it, at, asking, 0);
        progress.reach(it, at);
      }
    const gradebook = new Gradebook(realLessons);
    gradebook.add("a.json", collect(realLessons, "Ada", "course"));
    vi.unstubAllGlobals();
    const [learner = expect.unreachable()] = gradebook.learners;
    const { all, unproven } = tallyOf(learner, { itinerary, lessons: itinerary.lessons });
    expect(unproven).toBe(all);
    expect(rowsOf(tasksCsv([learner], itinerary))).toHaveLength(all);
    expect(rowsOf(lessonsCsv([learner], itinerary))).toEqual(
      itinerary.lessons.map(() => expect.stringMatching(/"Yes"$/)),
    );
    const isShortened = route.stages.some(({ skipped = [] }) => skipped.length > 0);
    expect(lessonsCsv([learner], new Itinerary(realCourse)).includes("On a route")).toBe(
      isShortened,
    );
  },
);

const formerTasks = tasksOf(realLessons.map((it) => ({ ...it, steps: it.formerSteps ?? [] })));

test.each(formerTasks.map((it) => ({ ...it, name: `${it.lesson.name}: ${it.task.goal}` })))(
  "the answer to a task that has been replaced is graded by it, in version 1 only: $name",
  async (former) => {
    const { solution, question, goal } = former.task;
    const [key] = taskKeys(former.lesson, former.step, goal);
    const proof = proofOf(former.step.text, withSolution(former.step.text, solution), false);
    const statusOf = async (version: number, answer: string | undefined) =>
      (await gradeOf(realLessons, key, { ...proof, version, ...(answer && { answer }) }))?.status;
    const right = question?.options[question.answer];
    // It may happen to solve today's task too. Watching has no grade today.
    const today = await statusOf(2, right);
    expect(today).toBeOneOf(["failed", "verified", undefined]);
    expect(await statusOf(1, right)).toBeOneOf([
      "earlier",
      today === "verified" ? today : "earlier",
    ]);
    if (question) expect(await statusOf(1, question.options.at(question.answer - 1))).toBe("wrong");
  },
);

test("an answer to a prediction that has been replaced is reported under its own question", () => {
  const gradebook = new Gradebook(realLessons);
  const predictions = new Map([["quorums", "One"]]);
  gradebook.add("a.json", { ...fileOf("A", []), predictions });
  const rows = predictionsCsv(gradebook.learners, new Itinerary(realCourse)).split("\r\n");
  expect(rows.filter((it) => it.includes("N = 5 replicas"))).toEqual([
    expect.stringMatching(/,"One","Right"$/),
  ]);
});
