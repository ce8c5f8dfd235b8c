// The Gossip Glomers challenges of the course: each step's own scenario must pass its solution, and
// fail its starter code and each of its wrong programs for the right reason.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import { compileCourse, COURSE_FOLDER } from "../../scripts/build/course/compile.js";
import { solutionFileOf } from "../../scripts/build/course/programs.mjs";
import { Engine, loadEngine } from "../../web/engine/engine.js";
import { codeOf } from "../../web/player/scenario/program.js";
import { labStageOf, notesIn } from "../../web/player/scenario/tasks.js";
import { lessonsOf } from "../../web/site/course/library.js";
import { proseOf } from "../../web/site/course/model.js";
import { isLong } from "../sample.js";

const LOST_VALUE = /The final read at n\d+ lacks/;
const UNAVAILABLE = /Only \d+ of \d+ operations succeeded/;
const TOO_MANY_MESSAGES = /messages per operation; the target/;
const TOO_SLOW = /stable latency is/;
const SAME_ID = /both got the ID/;
const WRONG_SUM = /read \d+, but the counter was/;
const LOST_MESSAGE = /lost-write: /;
const UNSEEN_MESSAGE = /unseen: /;
const INTERMEDIATE_READ = /One anomaly is G1b/;

/** For each challenge, the verdict on each program that must fail it. A step's starter code is either
 * the previous step's solution, which the lesson also lists as wrong, or is called "starter" here. */
const CHALLENGES: Record<string, Record<string, RegExp>> = {
  "1": { starter: /was sent, but .* came back/, "1-wrong-type": /the type must be echo_ok/ },
  "2": {
    starter: SAME_ID,
    "2-wrong-counters": SAME_ID,
    "2-wrong-time": SAME_ID,
    "2-wrong-one-counter": UNAVAILABLE,
  },
  "3a": { starter: LOST_VALUE, "3a-wrong-set": /needs a list in “messages”/ },
  "3b": { "3a-single-node": LOST_VALUE, "3b-wrong-one-hop": LOST_VALUE },
  "3c": { "3b-flooding": LOST_VALUE, "3c-wrong-one-retry": LOST_VALUE },
  "3d": {
    "3c-retries": TOO_MANY_MESSAGES,
    "3d-wrong-no-retries": LOST_VALUE,
    "3d-wrong-line": TOO_SLOW,
  },
  "3e": {
    "3d-star": TOO_MANY_MESSAGES,
    "3e-wrong-no-retries": LOST_VALUE,
    "3e-wrong-rare-batches": TOO_SLOW,
  },
  "4": { starter: WRONG_SUM, "4-wrong-stale-read": WRONG_SUM, "4-wrong-write": WRONG_SUM },
  "5a": {
    starter: UNSEEN_MESSAGE,
    "5a-wrong-late-polls": LOST_MESSAGE,
    "5a-wrong-empty-polls": UNSEEN_MESSAGE,
  },
  "5b": { "5a-single-node": /inconsistent-offsets: /, "5b-wrong-write": LOST_MESSAGE },
  "5c": { "5b-shared-store": TOO_MANY_MESSAGES, "5c-wrong-local-offsets": LOST_MESSAGE },
  "6a": { starter: /after it had itself written/, "6a-wrong-forgetful": /lost-update/ },
  "6b": { "6a-single-node": /still disagree on key/, "6b-wrong-waiting": UNAVAILABLE },
  "6c": { "6b-replication": INTERMEDIATE_READ, "6c-wrong-early-writes": INTERMEDIATE_READ },
};

/** The challenges with 25 nodes, which only the long set plays. */
const HEAVY = new Set(["3d", "3e"]);

const steps = lessonsOf(compileCourse().course)
  .flatMap((lesson) => lesson.steps)
  .filter(({ text, tasks }) => codeOf(text) !== "" && !tasks.some(labStageOf))
  .map((step) => ({ ...step, name: step.title.split(":")[0] ?? "" }));

const CHAPTER = join(COURSE_FOLDER, "15-own-node");
const read = (file: string): string => readFileSync(join(CHAPTER, file), "utf8");
/** The compiled course leaves the wrong answers out, so they are read from the lessons. */
const writtenTasks = readdirSync(CHAPTER)
  .filter((file) => file.endsWith(".md"))
  .flatMap((file) => notesIn(read(file)));

/** The names and code of a step's wrong programs, and of its starter unless it is one of them. */
function failingPrograms(goal: string | undefined, starter: string): [string, string][] {
  const wrong = writtenTasks
    .flatMap((it) => (it.goal === goal ? it.notes : []))
    .flatMap(({ kind, text }) => (kind === "wrong" ? (solutionFileOf(text) ?? []) : []))
    .map((file): [string, string] => [basename(file, ".js"), read(file)]);
  const hasStarter = wrong.some(([, code]) => code.trim() === starter.trim());
  return hasStarter ? wrong : [["starter", starter], ...wrong];
}

async function play(text: string, program: string) {
  await loadEngine(text);
  const engine = new Engine(Engine.with_program(text, program));
  engine.seek(engine.end() ?? 0);
  const [checks, goals, violation] = [engine.checks(), engine.goals(), engine.violation()];
  engine.free();
  const open = checks.find(({ status }) => status !== "holds" && status !== "not judged");
  return {
    isPassed: goals.some(({ reached }) => reached !== undefined),
    verdict: violation?.statement ?? open?.detail ?? "every check holds",
  };
}

const failure = (verdict: RegExp) => ({ isPassed: false, verdict: expect.stringMatching(verdict) });

test("the course has every challenge, each with its native command", () => {
  expect(steps.map(({ name }) => name)).toEqual(Object.keys(CHALLENGES).toSorted());
  for (const step of steps)
    expect(proseOf(step).join("")).toContain(`maelstrom test --challenge ${step.name} --bin`);
});

test("each lesson runs the challenge that the command runs", () => {
  for (const { name, text } of steps) expect(text.split("\n")).toContain(`set challenge ${name}`);
});

test.each(steps)(
  "challenge $name has a verdict for each failing program",
  ({ name, text, tasks }) => {
    const programs = failingPrograms(tasks[0]?.goal, codeOf(text)).map(([program]) => program);
    expect(programs).toEqual(Object.keys(CHALLENGES[name] ?? {}));
  },
);

describe.each(steps.filter(({ name }) => isLong || !HEAVY.has(name)))(
  "challenge $name",
  ({ name, text, tasks }) => {
    const solution = tasks[0]?.program ?? "";

    test("the solution passes", async () => {
      expect(await play(text, solution)).toEqual({ isPassed: true, verdict: "every check holds" });
    });

    test.each(failingPrograms(tasks[0]?.goal, codeOf(text)))(
      "%s runs, but fails",
      async (program, code) => {
        expect(await play(text, code)).toEqual(failure(CHALLENGES[name]?.[program] ?? /^$/));
      },
    );

    test.runIf(isLong)("a node that ignores its clients is judged before the end", async () => {
      const silent = `const node = require("./node");
        node.on("topology", (request) => node.reply(request, { type: "topology_ok" }));
        const types = "echo generate broadcast read add send poll list_committed_offsets txn";
        for (const type of types.split(" ")) node.on(type, () => {});
        node.main();`;
      expect(await play(text, silent)).toEqual(failure(/request succeeded/));
    });
  },
);
