// Merging the files of two generated learners keeps all that either has, in either order, and merging
// again changes nothing.
import { afterEach, expect, test, vi } from "vitest";
import { tasksOf } from "../../web/site/course/claims.js";
import { taskKeys } from "../../web/site/course/keys.js";
import { progressText, readProgressFile } from "../../web/site/course/progress-file.js";
import type { ProgressFile } from "../../web/site/course/progress-file.js";
import { lessonWith, openBrowser, stepWith, taskWith } from "../course-parts.js";
import type { Browser } from "../course-parts.js";
import { dice, FIRST_SEED } from "../random.js";
import { sample } from "../sample.js";

const OPTIONS = ["Yes", "No", "Maybe"];
const steps = [
  stepWith("Solve", "seed 1", [
    taskWith("Win.", ["Old/Old goal."]),
    { ...taskWith("Ask."), question: { options: OPTIONS, answer: 1 } },
  ]),
  stepWith("Watch", "seed 1", [{ ...taskWith("Look."), solution: "watch" }]),
];
const prediction = { step: 0, question: [], options: OPTIONS, was: [], answer: 2, explanation: [] };
const lessons = ["one", "two"].map((name) => ({ ...lessonWith(name, steps), prediction }));
const tasks = tasksOf(lessons);

type Draw = (limit: number) => number;

/** What an earlier release has left in a browser. */
function earlierStorage(draw: Draw): Map<string, string> {
  const [stored, entries] = [new Map<string, string>(), new Map<string, string>()];
  for (const { lesson, step, task } of tasks.filter(() => draw(4) === 0)) {
    const key = taskKeys(lesson, step, task.goal).at(-draw(2)) ?? "";
    const answer = task.question && [undefined, "", ...OPTIONS][draw(5)];
    const proof = { patch: [`+seed ${draw(3)}`], usedSolution: draw(3) === 0, answer };
    entries.set(key, "");
    if (answer !== undefined) entries.set(`${key}/answer`, answer);
    if (draw(4) > 0) stored.set(`happens-before.proof.${key}`, JSON.stringify(proof));
  }
  if (draw(2)) stored.set("happens-before.code.one/Solve", `old(${draw(3)});`);
  if (draw(2))
    stored.set("happens-before.design.a", JSON.stringify({ name: "A", text: `part p${draw(3)}` }));
  return stored.set("happens-before.course", JSON.stringify(Object.fromEntries(entries)));
}

function act(browser: Browser, draw: Draw): void {
  const { progress, savedDesigns } = browser;
  const { lesson, step, task } = tasks[draw(tasks.length)] ?? expect.unreachable();
  const how = { scenario: `seed ${2 + draw(9)}`, usedSolution: draw(3) === 0 };
  const solve = () => progress.addTask(lesson, step, task.goal, how);
  const answer = () => {
    const isAsked = task.question && progress.hasCredit(lesson, step, task.goal);
    if (isAsked && progress.answerToTask(lesson, step, task) < 0)
      progress.answerTask(lesson, step, task, draw(3));
  };
  const predict = (option = draw(3)) => {
    if (!progress.predicted(lesson)) progress.answer(lesson, OPTIONS[option] ?? "");
    if (browser.missedAmong([lesson]).length > 0) browser.noteAnswer(lesson, option);
  };
  const slot = ["code.one/Solve", "own-code.echo", "scenario.Mine"][draw(3)] ?? "";
  const actions = [
    solve,
    solve,
    answer,
    answer,
    predict,
    () => progress.reach(lesson, step),
    () =>
      browser.notePlace(["", "Week:one"][draw(2)] ?? "", `${lesson.name}/${step.title}`, !draw(2)),
    () => browser.keep(slot, `typed(${draw(30)});`),
    () => savedDesigns.save("A", `part p${draw(9)}`, savedDesigns.get(draw(3) ? "a" : "")),
    () => browser.mergeGoals(new Map([[`Goal ${draw(3)}`, !draw(2)]])),
  ];
  vi.advanceTimersByTime(draw(3));
  actions[draw(actions.length)]?.();
}

const facts = (subject: string, holds: object) =>
  Object.entries(holds).flatMap(([what, is]) => (is ? `${subject} ${what}` : []));

/** All that a learner would miss, as the page tells it and not as the file does. */
function earned(browser: Browser): string[] {
  const { progress, savedDesigns, slotsOf, versionsOf } = browser;
  savedDesigns.refresh();
  return [
    ...lessons.flatMap((it) =>
      facts(it.name, {
        "is done": progress.isDone(it),
        "is predicted": progress.predicted(it),
        "is not missed": progress.predicted(it) && browser.missedAmong([it]).length === 0,
      }),
    ),
    ...tasks.flatMap(({ lesson, step, task }) => {
      const proof = progress.proofOf(lesson, step, task.goal);
      return facts(`${lesson.name}: ${task.goal}`, {
        "is ticked": progress.hasTask(lesson, step, task.goal),
        "is answered": progress.answerToTask(lesson, step, task) >= 0,
        "has a proof": proof,
        scores: proof && !proof.usedSolution && (proof.answer ?? "No") === "No",
        "is in a step that is done": progress.isStepDone(lesson, step),
      });
    }),
    ...slotsOf("code.", "own-code.", "scenario.").flatMap((slot) =>
      versionsOf(slot).map(({ text }) => `${slot} ${text}`),
    ),
    ...savedDesigns.all.flatMap(({ id, text }) => [id, `scenario. ${text}`]),
    ...[...browser.places().keys()].map((name) => `a place in ${name}`),
    ...[...browser.reachedGoals()].flatMap(([goal, given]) =>
      facts(goal, { reached: 1, own: !given }),
    ),
  ];
}

const exported = (browser: Browser): Promise<ProgressFile> =>
  readProgressFile(
    new File([progressText({ ...browser.collect(lessons, "", "everything"), exported: "" })], "a"),
  );

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const seeds = Array.from({ length: 500 }, (_, place) => FIRST_SEED + place);

test.each(sample(seeds, 12))("two learners' files merge without loss, seed %i", async (seed) => {
  const draw = dice(seed);
  const learners = [];
  for (const stored of [earlierStorage(draw), earlierStorage(draw)]) {
    vi.useFakeTimers({ now: 6e9, toFake: ["Date"] });
    const browser = await openBrowser(stored);
    for (let actions = draw(60); actions > 0; actions -= 1) act(browser, draw);
    learners.push({ stored, earned: earned(browser), file: await exported(browser) });
  }
  const [a, b] = [learners[0] ?? expect.unreachable(), learners[1] ?? expect.unreachable()];
  const results = [];
  for (const [stored, files] of [
    [a.stored, [b.file]],
    [b.stored, [a.file]],
    [new Map(), [a.file, b.file]],
  ] as const) {
    const browser = await openBrowser(stored);
    for (const file of files) browser.merge(file, lessons);
    const has = earned(browser);
    expect([...a.earned, ...b.earned].filter((it) => !has.includes(it))).toEqual([]);
    const result = await exported(browser);
    for (const file of [a.file, b.file, result]) browser.merge(file, lessons);
    expect(await exported(browser)).toEqual(result);
    results.push(result);
  }
  expect(results).toEqual([results[0], results[0], results[0]]);
});

test("a file for the teacher has none of the learner's own designs, scenarios or programs", async () => {
  const { keep, savedDesigns, collect } = await openBrowser();
  for (const slot of ["own-code.echo", "scenario.Mine"]) keep(slot, "private");
  savedDesigns.save("Shop", "private");
  keep("code.one/Solve", "homework");
  const text = progressText(collect(lessons, "Ada", "course"));
  expect([text.includes("homework"), text.includes("private")]).toEqual([true, false]);
});
