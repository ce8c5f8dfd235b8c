// Runs the tests under Node, and returns their times.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { runNode } from "../lib/stages.mjs";

const RESULTS = "test-results/units.json";

/** @typedef {{ name: string, assertionResults: { fullName: string, duration?: number }[] }} TestFile */

/** @param {string} project One of vitest.config.ts, or `!` and one to leave out.
 * @returns {import("./report.mjs").Timing[]} */
export function unitTests(project) {
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${RESULTS}`];
  runNode("node_modules/vitest/vitest.mjs", ["run", "--project", project, ...reporters]);
  /** @type {{ testResults: TestFile[] }} */
  const { testResults } = JSON.parse(readFileSync(RESULTS, "utf8"));
  return testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map(({ fullName, duration = 0 }) => ({
      name: `${basename(name)}: ${fullName}`,
      seconds: duration / 1000,
    })),
  );
}
