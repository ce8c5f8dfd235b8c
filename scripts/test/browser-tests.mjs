// Runs the tests in Chromium; its failure names those that failed.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";
import { Failure, runNode } from "../lib/stages.mjs";

const RESULTS = "test-results/results.json";

/** @typedef {{ results: { error?: { message?: string } }[] }} Test */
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

export function browserTests() {
  rmSync(RESULTS, { force: true });
  try {
    runNode("node_modules/@playwright/test/cli.js", ["test"]);
  } catch (error) {
    if (!existsSync(RESULTS)) throw error;
    const failed = specs(JSON.parse(readFileSync(RESULTS, "utf8"))).filter(({ ok }) => !ok);
    if (failed.length === 0) throw error;
    throw new Failure(`${failed.length} failed\n${failed.map(summary).join("\n")}`);
  }
}
