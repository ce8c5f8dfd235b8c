// The course compiler, and the real course's solutions as the page applies them.
import { cpSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { loadEngine } from "../../scripts/lib/engine.mjs";
import type { Assessment } from "../../web/engine/interface.js";
import { exerciseSource, withSolution } from "../../web/player/scenario/tasks.js";
import { lessonsOf } from "../../web/site/course/library.js";
import type { Lesson } from "../../web/site/course/model.js";
import { sample } from "../sample.js";

const FIXTURE = "tests/browser/course";
const LESSON = "01-elections.md";

test("a lesson is compiled into prose, a prediction and steps", () => {
  const { chapters, terms } = compileCourse(FIXTURE).course;
  expect(chapters.map(({ title }) => title)).toEqual(["Failover"]);
  const [lesson, challenge] = chapters[0]?.lessons ?? [];
  expect(lesson).toMatchObject({ name: "elections", terms: ["leader", "timeout"] });
  expect(lesson?.prediction).toMatchObject({
    step: 0,
    answer: 0,
    options: ["They elect a new leader", "They wait for it to come back"],
    was: [["They vote"], []],
  });
  expect(lesson?.body[0]).toContain('data-term="timeout">timeouts</a>');
  expect(lesson?.body[0]).toContain('<a href="#course/failover-challenge">challenge</a>');
  expect(lesson?.body[1]).toContain("&lt;b&gt;this&lt;/b&gt;");
  expect(challenge).toMatchObject({ isChallenge: true, isOptional: true, terms: ["leader"] });
  expect(lesson).toMatchObject({
    isOptional: false,
    steps: { length: 2 },
    takeaway: [expect.stringContaining('data-term="leader"')],
    realSystems: ["<p>etcd waits for 1,000 ms by default.</p>"],
    readNext: [expect.stringContaining("raft.pdf")],
    sources: [expect.stringContaining("Bridging Theory and Practice")],
    protocols: [{ name: "raft", title: "Raft" }],
  });
  expect(terms[0]).toMatchObject({
    synonyms: ["primary", "coordinator"],
    scenarios: ["leader-dies"],
  });

  const [own, included] = lesson?.steps ?? [];
  expect(own?.passages.map(({ timeUs }) => timeUs)).toEqual([20_000, 400_000]);
  expect(own?.closing).toEqual(["<p>A cluster of three survives one crash.</p>"]);
  expect(own?.tasks[1]).toMatchObject({ was: ["Crash a server/Stop a server."] });
  expect(JSON.stringify(own)).not.toMatch(/pause n1|crash n2/);
  expect(own?.tasks[1]).toMatchObject({ hints: { length: 1 }, solution: "at 10ms crash n1" });
  expect(own?.text).toMatch(/^scenario "Crash a server"\n/);
  expect(included?.scenarios).toEqual(["leader-dies"]);
  expect(included?.text).toMatch(/^scenario "/);
  expect(`${own?.text}${included?.text}`).not.toMatch(/^#/m);
});

test("a step keeps the comments about its picture, except buttons that could solve a task", () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "course-"));
  cpSync(FIXTURE, folder.path, { recursive: true });
  const notes = ["# name: n1 Primary", '# button: "Crash it" crash n1'];
  writeFileSync(
    join(folder.path, "shared.hb"),
    `# summary: A.\n${notes.join("\n")}\nprotocol raft\n`,
  );
  const path = join(folder.path, "1-failover", LESSON);
  const include = "<!--@include: ../shared.hb-->";
  const lesson = readFileSync(path, "utf8").replace(/<!--@include.*/, include);
  writeFileSync(path, lesson.replace("protocol raft", include));
  const [toSolve, toWatch] = lessonsOf(compileCourse(folder.path).course)[0]?.steps ?? [];
  expect(toSolve?.text.match(/^#.*/gm)).toEqual([notes[0]]);
  expect(toWatch?.text.match(/^#.*/gm)).toEqual(notes);
});

test.each([
  [LESSON, "**timeouts**", "**alarms**", ':4: the bold term "alarms" is not in the glossary'],
  [LESSON, "(99-failover", "(98-failover", ":4: the link's target 98-failover-challenge.md"],
  [LESSON, "- [ ]", "- [x]", ":20: a prediction needs a list"],
  [LESSON, "### Predict", "### Guess", ':16: a step has no heading but "### Predict"'],
  [LESSON, "### Predict\n", "### Predict\n<!-- played -->", ":8: a prediction is played by"],
  [LESSON, "at 400ms", "at 2s", ":14: this passage's moment, 2s, is after the run's end at 1s"],
  [LESSON, "<!-- at 400ms -->", "", ":14: this passage has no moment"],
  [LESSON, "# wrong:", "#", ':32: the task "Crash a server." has no wrong answer'],
  [LESSON, "# explanation: The other", "#", ':32: the task "Crash a server." has no explanation'],
  [LESSON, "# also:", "# explanation:", ':39: the task "Crash a server." has a second'],
  [LESSON, "at 400ms", "at noon", ':14: the moment "noon" is not a time'],
  [LESSON, "A cluster of three", "<!-- at 1s -->\nIt", ":43: only a passage before"],
  [LESSON, "(menu n1)", "(click n1)", ':35: the task "Crash a server." links to "click n1"'],
  [LESSON, "# solution: at 10ms crash n1", "", ':32: the task "Crash a server." has no solution'],
  [
    LESSON,
    "# requires: crash",
    "# start: soon",
    ':34: the task "Crash a server." starts at "soon", which is not a time',
  ],
  [
    LESSON,
    "# requires: crash",
    "# start: 1s",
    ':34: the task "Crash a server." starts at 1s, but the run ends at 1s',
  ],
  [
    LESSON,
    "# requires: crash",
    "# instead: No.",
    ':34: the task "Crash a server." has a "# instead:" that',
  ],
  [
    LESSON,
    "# requires: crash",
    "# answers: A | B",
    ':34: the task "Crash a server." needs at least two',
  ],
  [
    LESSON,
    "# explanation: The other",
    "# choice: A\n# explanation:",
    ':32: the task "Crash a server." needs at least 3',
  ],
  [LESSON, 'goal "Crash a server.', 'goal "Who?', ':32: the task "Who?" asks a question'],
  [LESSON, "leader-dies.hb", "gone.hb", ":50: cannot include"],
  [LESSON, "at 10ms crash n1", "program gone.js", ":32: cannot read the program gone.js"],
  [LESSON, "# solution: watch", "# program: glossary.md", ":30: cannot read the program glossary"],
  [LESSON, "```happens-before", "```", ":8: a step needs one happens-before block"],
  [LESSON, "A majority can replace its **leader**.", "", ':56: a lesson needs a "## Takeaway"'],
  [LESSON, "## Read next", "", ':1: a lesson needs a "## Read next"'],
  [LESSON, "## Sources", "", ':64: a lesson needs a "## Read next" with a list of exactly one'],
  [LESSON, "## Crash a server", "## Sources", ':8: "## Sources" belongs after the last step'],
  ["99-failover-challenge.md", "## Takeaway", "", ':1: a lesson needs a "## Takeaway"'],
  ["99-failover-challenge.md", "# hint: Cut", "# Cut", ':18: the task "Make two primaries." needs'],
  ["glossary.md", "leader-dies", "leader-lives", ':9: there is no scenario called "leader-lives"'],
  ["glossary.md", "## Timeout", "## Leaders", ':11: the term "Leaders" is already defined at'],
])("a mistake is reported with its file and line: %s, %s", (file, right, wrong, message) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "course-"));
  cpSync(FIXTURE, folder.path, { recursive: true });
  const edit = (name: string, from: string, to: string): void => {
    const path = join(folder.path, "1-failover", name);
    writeFileSync(path, readFileSync(path, "utf8").replace(from, to));
  };
  edit(LESSON, "../../../../core", resolve("core"));
  edit(file, right, wrong);
  expect(() => compileCourse(folder.path)).toThrow(file + message);
});

test.each([
  [
    "[Gone](../1-failover/02-gone.md)",
    ':5: each item must link to a lesson, but "../1-failover/02-gone.md"',
  ],
  [`[One](../1-failover/${LESSON}), after **alarms**`, ':5: the bold term "alarms" is not in'],
  [
    `[One](../1-failover/${LESSON})\n- [Two](../1-failover/${LESSON})`,
    `:6: ../1-failover/${LESSON} is in`,
  ],
])("a mistake in a route is reported with its line: %s", (item, message) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "course-"));
  cpSync(FIXTURE, folder.path, { recursive: true });
  mkdirSync(join(folder.path, "routes"));
  writeFileSync(join(folder.path, "routes/1-short.md"), `# Short\n\nIt is short.\n\n- ${item}\n`);
  expect(() => compileCourse(folder.path)).toThrow(`1-short.md${message}`);
});

test("the reader's scenarios have none of their tasks' notes", () => {
  const texts = lessonsOf(compileCourse().course).flatMap(({ steps }) =>
    steps.map((it) => it.text),
  );
  const note =
    /^# (?:hint|solution|also|wrong|was|challenge|requires|forbids|allows|at most|explanation|instead|choice|answers)\b.*/gm;
  expect(texts.join("\n").match(note)).toBeNull();
});

const Engine = await loadEngine();
/** Solutions that are programs are played in challenges.test.ts. */
const hasNoPrograms = ({ steps }: Lesson): boolean =>
  steps.every(({ tasks }) => tasks.every(({ program }) => program === undefined));
const lessons = [FIXTURE, undefined].flatMap((folder) =>
  sample(lessonsOf(compileCourse(folder).course).filter(hasNoPrograms), 6),
);

test.each(lessons)("the page's solutions reach their goals: $name", ({ steps }) => {
  for (const { text, tasks } of steps)
    for (const { goal, solution } of tasks) {
      const engine = new Engine(withSolution(text, solution));
      engine.seek(engine.length());
      const goals: Assessment[] = engine.assess(exerciseSource({ text, tasks }));
      engine.free();
      expect(goals.find((known) => known.goal === goal)?.reached, goal).toBeDefined();
    }
});
