import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { allProtocols } from "../../scripts/lib/protocols.mjs";
import { choose } from "../../scripts/test/choose.mjs";
import { LINT_PARTS } from "../../scripts/test/lint-parts.mjs";
import { LONG_PARTS } from "../../scripts/test/long-parts.mjs";
import { CI_PARTS, QUICK_PARTS, SHORT_PARTS } from "../../scripts/test/parts.mjs";
import { groupsOf } from "../../scripts/test/protocol-tests.mjs";
import { slowestTests, table } from "../../scripts/test/report.mjs";
import { resultsOf } from "../../scripts/test/runner.mjs";
import { FOUNDATIONS, otherTargets, QUICK_TARGETS } from "../../scripts/test/rust-targets.mjs";
import { timingsIn } from "../../scripts/test/rust-tests.mjs";

const PARTS = [...SHORT_PARTS, ...LONG_PARTS];

const chosen = (...words: string[]) => choose(SHORT_PARTS, words, LINT_PARTS);
const names = (...words: string[]) =>
  chosen(...words).flatMap(({ checks }) => checks.map(({ name }) => name));
const namesOf = (parts: { name: string }[]) => parts.map(({ name }) => name).toSorted();
const checksOf = (parts: typeof PARTS) => namesOf(parts.flatMap(({ checks }) => checks));
const groups = (seed: number) => groupsOf(allProtocols(), seed).map(namesOf);

/** Work that takes this long by the fake clock. */
const lasting = (seconds: number) => vi.fn(() => void vi.advanceTimersByTime(seconds * 1000));
const failing = (seconds: number) => () => {
  vi.advanceTimersByTime(seconds * 1000);
  throw new Error("on purpose");
};

function quietly(parts: Parameters<typeof resultsOf>[0]) {
  vi.useFakeTimers({ toFake: ["performance"] });
  vi.spyOn(console, "log").mockImplementation(() => {});
  vi.spyOn(console, "error").mockImplementation(() => {});
  return resultsOf(parts);
}

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const workflowOf = (name: string) => readFileSync(`.github/workflows/${name}.yml`, "utf8");

test("the nightly and weekly jobs run the lint, and each part once", () => {
  const [nightly, weekly] = [workflowOf("long-tests"), workflowOf("weekly-tests")];
  const jobs = [...`${nightly}${weekly}`.matchAll(/^ {10}- ([a-z -]+)$/gm)];
  expect(jobs.flatMap(([, job = ""]) => job.split(" ")).toSorted()).toEqual(namesOf(PARTS));
  expect(nightly).toContain("- run: npm run lint\n");
});

test("a release waits for the weekly parts", () => {
  const release = workflowOf("release");
  expect(release).toMatch(/^ {2}tests:\n.*\n +uses: \S+\/weekly-tests\.yml$/m);
  expect(release).toContain("  packages:\n    needs: [command, tests]\n");
});

test("every push runs the lint, and each check once", () => {
  expect(checksOf([...QUICK_PARTS, ...CI_PARTS])).toEqual(checksOf(SHORT_PARTS));
  const script = readFileSync(".ci/run", "utf8").match(/^npm .*(?= \|\|)/gm);
  expect(script).toEqual(["npm run lint", "npm test", "npm run test:ci"]);

  const workflow = workflowOf("test");
  const jobs = [...workflow.matchAll(/run: npm run test:ci -- (.*)$/gm)];
  expect(jobs.flatMap(([, job = ""]) => job.split(" ")).toSorted()).toEqual(namesOf(CI_PARTS));
  expect(workflow).toContain("- run: npm run lint\n");
  expect(workflow).toContain("- run: npm test\n");
});

test("the two suites share no Rust test", () => {
  const quick = `${FOUNDATIONS} ${QUICK_TARGETS}`.match(/(?<=--(?:package|test) )\S+/g) ?? [];
  const others = otherTargets().split(" ");
  expect(quick.filter((name) => others.includes(name))).toEqual([]);
  expect(others).toEqual(expect.arrayContaining(["happens-before-protocols", "cli", "rust"]));
});

test("the manual's table has each part", () => {
  const manual = readFileSync("docs/contributing/what-is-tested.md", "utf8");
  const section = manual.split("\n## The parts\n")[1]?.split("\n## ")[0] ?? "";
  const rows = [...section.matchAll(/^\| `([a-z-]+)` \|/gm)].map(([, name = ""]) => ({ name }));
  expect(namesOf(rows)).toEqual(namesOf([...LINT_PARTS, ...PARTS]));
});

test("a word chooses a part, or else the checks that contain it", () => {
  expect(names("browser")).toEqual(["browser tests of the main paths", "all other browser tests"]);
  expect(names("browser tests")).toEqual(names("browser"));
  expect(names("Rust tests")).toHaveLength(3);
  expect(chosen("site")[0]?.needs.at(-1)?.name).toBe("site");
  expect(() => names("lint", "sweeps")).toThrow("No part or check is called “sweeps”");
});

test("the lint runs only if it is named", () => {
  expect(chosen()).toEqual(SHORT_PARTS);
  expect(names("unit", "format")).toEqual(["unit tests", "Rust format", "TypeScript format"]);
  expect(names("lint")).toEqual(["Rust lint", "TypeScript lint", "Python lint and types"]);
  expect(namesOf(chosen("scripts"))).toEqual(["scripts"]);
});

test("each protocol is in one group, which changes with the seed and has no stranger beside Raft", () => {
  for (const seed of [0, 1]) {
    expect(namesOf(groupsOf(allProtocols(), seed).flat())).toEqual(namesOf(allProtocols()));
    expect(groups(seed)).toContainEqual(["commit", "lock", "raft"]);
  }
  expect(groups(1)).not.toEqual(groups(0));
});

test("a failed check lets the others run, and a failed set-up stops only the parts that need it", async () => {
  const [shared, skipped] = [{ name: "shared", run: lasting(40) }, lasting(1)];
  const rows = await quietly([
    {
      name: "one",
      needs: [shared],
      checks: [
        { name: "bad", compile: lasting(10), run: failing(5) },
        { name: "broken", compile: failing(2), run: skipped },
        { name: "good", compile: lasting(70), run: lasting(20) },
      ],
    },
    {
      name: "two",
      needs: [shared, { name: "missing", run: failing(1) }],
      checks: [{ name: "skipped", run: skipped }],
    },
    { name: "three", needs: [shared], checks: [{ name: "last", run: lasting(30) }] },
  ]);
  expect([shared.run.mock.calls.length, skipped.mock.calls.length]).toEqual([1, 0]);
  expect(table(rows, 119.7).split("\n")).toEqual([
    "                    compiling    running",
    "set-up     FAILED        0:41",
    "  shared   passed        0:40",
    "  missing  FAILED        0:01",
    "one        FAILED        1:22       0:25",
    "  bad      FAILED        0:10       0:05",
    "  broken   FAILED        0:02",
    "  good     passed        1:10       0:20",
    "two        not run",
    "  skipped  not run",
    "three      passed                   0:30",
    "  last     passed                   0:30",
    "all        FAILED        2:03       0:55",
    "",
    "The run took 2:00. Parts that ran side by side add up to more.",
  ]);
});

test("the ten slowest tests of each part are listed, the slowest first", async () => {
  const tests = Array.from({ length: 12 }, (_, seconds) => ({ name: `test ${seconds}`, seconds }));
  const checks = [
    { name: "many", run: () => tests },
    { name: "whole", compile: lasting(60), run: lasting(10.5) },
  ];
  const rows = await quietly([
    { name: "one", needs: [{ name: "build", run: lasting(9) }], checks },
  ]);
  const lines = slowestTests(rows).split("\n");
  expect(lines.slice(0, 3)).toEqual([
    "The slowest tests of one:",
    "    11.0 s  test 11",
    "    10.5 s  whole",
  ]);
  expect(lines.slice(10)).toEqual(["     3.0 s  test 3"]);
});

test("a Rust test's time begins when the line before it ends", () => {
  const lines = Object.entries({
    1000: "running 3 tests",
    3000: "test a::first ... ok",
    3001: "test a::long ... ignored, needs a book",
    3501: "test b::panics - should panic ... ok",
    3502: "test result: ok. 2 passed; 0 failed; 1 ignored; finished in 2.50s",
    9000: "running 1 test",
    9250: "test other ... ok",
  });
  expect(timingsIn(lines.map(([atMs, text]) => ({ text, atMs: Number(atMs) })))).toEqual([
    { name: "a::first", seconds: 2 },
    { name: "b::panics", seconds: 0.5 },
    { name: "other", seconds: 0.25 },
  ]);
});
