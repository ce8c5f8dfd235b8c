// Runs the tests in Chromium; its failure names those that failed.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { Failure, runNode } from "../lib/stages.mjs";

const RESULTS = "test-results/results.json";

/** @typedef {{ title: string, file: string, line: number, ok: boolean }} Spec */
/** @typedef {{ specs?: Spec[], suites?: Suite[] }} Suite */

/** @param {Suite} suite @returns {Spec[]} */
const specs = ({ specs: own = [], suites = [] }) => [...own, ...suites.flatMap(specs)];

export function browserTests() {
  rmSync(RESULTS, { force: true });
  try {
    runNode("node_modules/@playwright/test/cli.js", ["test"]);
  } catch (error) {
    if (!existsSync(RESULTS)) throw error;
    const failed = specs(JSON.parse(readFileSync(RESULTS, "utf8"))).filter(({ ok }) => !ok);
    if (failed.length === 0) throw error;
    const names = failed.map(({ file, line, title }) => `  ${file}:${line} ${title}`);
    throw new Failure(`${failed.length} failed\n${names.join("\n")}`);
  }
}
