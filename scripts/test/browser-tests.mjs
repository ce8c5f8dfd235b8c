// Runs the tests in Chromium, and returns their times. A failure names those that failed.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";
import { Failure, run } from "../lib/stages.mjs";

const RESULTS = "test-results/results.json";

/** @typedef {{ results: { duration: number, error?: { message?: string } }[] }} Test */
/** @typedef {{ title: string, file: string, line: number, ok: boolean, tests: Test[] }} Spec */
/** @typedef {{ specs?: Spec[], suites?: Suite[] }} Suite */

/** @param {Suite} suite @returns {Spec[]} */
const specs = ({ specs: own = [], suites = [] }) => [...own, ...suites.flatMap(specs)];

/** A failed test's name and the start of its error, for a log of which only the end is kept.
 * @param {Spec} spec */
function summary({ file, line, title, tests }) {
  const error = stripVTControlCharacters(tests[0]?.results[0]?.error?.message ?? "");
  return `  ${file}:${line} ${title}\n    ${error.replaceAll(/\s+/g, " ").slice(0, 300)}`;
}

/** @param {Spec} spec @returns {import("./report.mjs").Timing} */
const timingOf = ({ file, title, tests }) => ({
  name: `${file}: ${title}`,
  seconds: (tests[0]?.results[0]?.duration ?? 0) / 1000,
});

const results = () => specs(JSON.parse(readFileSync(RESULTS, "utf8")));

/** @param {string} folder @param {...string} options For Playwright. */
export function browserTests(folder, ...options) {
  rmSync(RESULTS, { force: true });
  try {
    const playwright = ["node_modules/@playwright/test/cli.js", "test", ...options];
    run(process.execPath, playwright, { HAPPENS_BEFORE_TESTS: folder });
  } catch (error) {
    if (!existsSync(RESULTS)) throw error;
    const failed = results().filter(({ ok }) => !ok);
    if (failed.length === 0) throw error;
    throw new Failure(`${failed.length} failed\n${failed.map(summary).join("\n")}`);
  }
  return results().map(timingOf);
}
