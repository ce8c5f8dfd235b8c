// Content rules for the real course: routes explain their terms, no task is trivial or can be guessed,
// and the references are fit for a student.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compileCourse, COURSE_FOLDER } from "../../scripts/build/course/compile.js";
import { arranged } from "../../scripts/build/course/order.js";
import { loadEngine } from "../../scripts/lib/engine.mjs";
import type { EngineClass } from "../../web/engine/interface.js";
import { exerciseSource, notesIn, withSolution } from "../../web/player/scenario/tasks.js";
import { tasksOf } from "../../web/site/course/claims.js";
import { lessonsOf } from "../../web/site/course/library.js";
import { trialOf, withEngine } from "../../web/site/feedback/trial.js";
import { sample } from "../sample.js";
import { unexplainedTerms } from "./route-terms.js";

const Engine: EngineClass = await loadEngine();
const { course } = compileCourse();
const tasks = tasksOf(lessonsOf(course)).filter(({ task }) => task.program === undefined);
/** If a route needs more terms explained than this, it should include the lesson on them. */
const MOST_TERMS = 4;

test.each(course.routes)("the route $name explains each term before it uses it", (route) => {
  const remedy = 'Set the term in bold in that lesson, or add ", after **term**" to its item.';
  expect(unexplainedTerms(course, route), remedy).toEqual([]);
  expect(route.stages.filter(({ terms }) => terms.length > MOST_TERMS)).toEqual([]);
});

const routeOf = (...lessons: string[]) => ({
  name: "",
  title: "",
  summary: "",
  keywords: [],
  stages: lessons.map((lesson) => ({ lesson, label: "", terms: [] })),
});

test("a term is found if its lesson comes too late", () => {
  const early = unexplainedTerms(course, routeOf("raft-elections", "failure-detection"));
  expect(early).toContain("raft-elections: Heartbeat");
  const late = unexplainedTerms(course, routeOf("failure-detection", "raft-elections"));
  expect(late).not.toContain("raft-elections: Heartbeat");
});

test("no task only flips a switch: it offers choices or a slider, or it asks a question", () => {
  const flips = tasks.filter(({ step, task: { solution, choices, isDragged, question } }) => {
    if (isDragged) return false;
    const name = /^set (\S+) [a-z-]+$/.exec(solution)?.[1];
    if (choices || question || name === undefined)
      return !choices && solution.startsWith("protocol ");
    const { parameters } = withEngine(Engine, step.text, (engine) => engine.declaration());
    const unit = parameters.find((it) => it.name === name)?.unit;
    return typeof unit === "object" && unit.Choice.length === 2;
  });
  expect(flips.map(({ lesson, task }) => `${lesson.name}: ${task.goal}`)).toEqual([]);
});

/** The goals in a lesson's file, with the comments that the compiled course leaves out. */
function writtenIn(name: string) {
  const [file = ""] = globSync(`[0-9]*/+([0-9])-${name}.md`, { cwd: COURSE_FOLDER });
  return notesIn(readFileSync(join(COURSE_FOLDER, file), "utf8"));
}

test("a wrong answer has its own feedback, unless the rule that it breaks explains it", () => {
  // A slider cannot give such an answer, and each of its outcomes has a sentence.
  const chosen = tasks.filter(({ task }) => !task.isDragged);
  const bare = chosen.flatMap(({ lesson, step, task }) =>
    writtenIn(lesson.name)
      .flatMap(({ goal, notes }) => (goal === task.goal ? notes : []))
      .filter(
        ({ kind, text }) => kind === "wrong" && !task.mistakes?.some((it) => it.edits === text),
      )
      .map(({ text }) => ({ step, goal: task.goal, edits: text })),
  );
  const silent = sample(bare, 20).filter(({ step, goal, edits }) => {
    const judged = { source: exerciseSource(step), goal };
    return trialOf(Engine, withSolution(step.text, edits), judged).objection === "";
  });
  expect(silent.map(({ goal, edits }) => `${goal}: ${edits}`)).toEqual([]);
});

test("neither its position nor its length gives the right choice away", () => {
  const offered = tasks.flatMap(({ task: { choices, solution } }) => {
    const right = choices?.findIndex(({ edits }) => edits === solution) ?? -1;
    const lengths = choices?.map(({ label }) => label.length) ?? [];
    return choices ? { right, isLongest: lengths[right] === Math.max(...lengths) } : [];
  });
  const share = (has: (it: (typeof offered)[number]) => boolean): number =>
    offered.filter(has).length / offered.length;
  for (const index of [0, 1, 2]) expect(share(({ right }) => right === index)).toBeLessThan(0.5);
  expect(share(({ isLongest }) => isLongest)).toBeLessThan(0.5);
});

test.each([
  ["predictions", lessonsOf(course).flatMap(({ prediction }) => prediction ?? [])],
  ["tasks' questions", tasks.flatMap(({ task }) => task.question ?? [])],
])("in the %s, no position is right much more or less often than by chance", (_, questions) => {
  const chances = questions.map(({ options }) => 1 / options.length);
  const expected = chances.reduce((sum, chance) => sum + chance, 0);
  const deviation = Math.sqrt(chances.reduce((sum, chance) => sum + chance * (1 - chance), 0));
  for (const position of [0, 1, -1]) {
    const right = questions.filter(
      ({ options, answer }) => options.at(position) === options[answer],
    );
    expect(Math.abs(right.length - expected), `position ${position}`).toBeLessThan(2.5 * deviation);
  }
});

const ordersOf = (...labels: string[]): Set<string> => {
  const options = labels.map((label) => ({ label }));
  const orderFor = (question: string) => arranged(options, question).map(({ label }) => label);
  return new Set(Array.from({ length: 50 }, (_, k) => orderFor(`Question ${k}`).join(" | ")));
};

test("amounts stay a scale, and other options come in any order", () => {
  expect(ordersOf("None", "About half", "90%")).toEqual(
    new Set(["None | About half | 90%", "90% | About half | None"]),
  );
  expect(ordersOf("n1", "n2", "n3").size).toBe(6);
});

/** What a lesson must not refer a student to. Source files and tickets go into the protocol's README. */
const UNFIT = {
  "an encyclopedia": /wikipedia|wikiwand|britannica|scholarpedia|encyclopa?edia/i,
  "a working note":
    /\(abstract|abstract only|as (?:quoted|cited) (?:by|in)|from memory|not (?:opened|checked|verified)|\bTODO\b/i,
  "a source file":
    /href="[^"]*\.(?:c|cc|cpp|h|go|java|scala|rs|py|js|ts|erl|proto|conf|ya?ml)(?:#[^"]*)?"/,
  "a ticket": /href="[^"]*(?:\/(?:issues|pull)\/\d|\/browse\/[A-Z]+-\d|show_bug)/,
};

const flawsOf = (html: string): string[] =>
  Object.entries(UNFIT).flatMap(([flaw, pattern]) => (pattern.test(html) ? flaw : []));

test.each([
  ['<a href="https://en.wikipedia.org/wiki/Paxos">Paxos</a>', ["an encyclopedia"]],
  ["Lowe, 1995 (abstract)", ["a working note"]],
  ['<a href="https://github.com/etcd-io/raft/blob/main/raft.go#L9">etcd</a>', ["a source file"]],
  ['<a href="https://issues.apache.org/jira/browse/KAFKA-1211">Kafka</a>', ["a ticket"]],
  ['<a href="https://raft.github.io/raft.pdf">Raft</a>', []],
])("the reference %s is judged as %j", (html, flaws) => {
  expect(flawsOf(html)).toEqual(flaws);
});

test("no lesson ends with an encyclopedia, a working note, a source file or a ticket", () => {
  const found = lessonsOf(course).flatMap(({ name, realSystems, readNext, sources }) =>
    flawsOf([...realSystems, ...readNext, ...sources].join("\n")).map((it) => `${name}: ${it}`),
  );
  expect(found).toEqual([]);
});
