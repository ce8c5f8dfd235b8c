import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { LONG_PARTS, SHORT_PARTS } from "../../scripts/test/parts.mjs";
import { choose, resultsOf, table } from "../../scripts/test/runner.mjs";

const PARTS = [...SHORT_PARTS, ...LONG_PARTS];

const names = (...words: string[]) =>
  choose(SHORT_PARTS, words).flatMap(({ checks }) => checks.map(({ name }) => name));
const passing = (name: string) => ({ name, run: vi.fn() });
const failing = (name: string) => ({ name, run: () => Promise.reject(new Error("on purpose")) });

test.each([
  ["test.yml", SHORT_PARTS],
  ["long-tests.yml", PARTS],
])("the jobs of %s run each of its parts once", (file, parts) => {
  const workflow = readFileSync(`.github/workflows/${file}`, "utf8");
  const run = [...workflow.matchAll(/^ {10}- (.+)$/gm)].flatMap(([, job = ""]) => job.split(" "));
  expect(run.toSorted()).toEqual(parts.map(({ name }) => name).toSorted());
});

test("a word chooses a part, or else the checks that contain it", () => {
  expect(names("browser")).toEqual(["browser tests"]);
  expect(names("units", "format")).toEqual(["Rust format", "TypeScript format", "unit tests"]);
  expect(choose(SHORT_PARTS, ["site"])[0]?.needs.at(-1)?.name).toBe("site");
  expect(() => names("lint", "sweeps")).toThrow("No part or check is called “sweeps”");
});

test("a failed check lets the others run, and a failed set-up stops only the parts that need it", async () => {
  vi.spyOn(console, "log").mockImplementation(() => {});
  vi.spyOn(console, "error").mockImplementation(() => {});
  const [shared, skipped] = [passing("shared"), passing("skipped")];
  const rows = await resultsOf([
    { name: "one", needs: [shared], checks: [failing("bad"), passing("good")] },
    { name: "two", needs: [shared, failing("missing")], checks: [skipped] },
    { name: "three", needs: [shared], checks: [passing("last")] },
  ]);
  vi.restoreAllMocks();
  expect([shared.run.mock.calls.length, skipped.run.mock.calls.length]).toEqual([1, 0]);
  const timed = rows.map((row) => ({ ...row, seconds: 40 }));
  expect(table(timed, 239.7).split("\n")).toEqual([
    "set-up     FAILED     1:20",
    "  shared   passed     0:40",
    "  missing  FAILED     0:40",
    "one        FAILED     1:20",
    "  bad      FAILED     0:40",
    "  good     passed     0:40",
    "two        not run    0:40",
    "  skipped  not run    0:40",
    "three      passed     0:40",
    "  last     passed     0:40",
    "all        FAILED     4:00",
  ]);
});
