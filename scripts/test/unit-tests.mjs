// Runs the tests under Node, and returns their times.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { runNode } from "../lib/stages.mjs";

const RESULTS = "test-results/units.json";

/** @typedef {{ name: string, assertionResults: { fullName: string, duration?: number }[] }} TestFile */

/** @param {...string} projects Those of vitest.config.ts.
 * @returns {import("./report.mjs").Timing[]} */
export function unitTests(...projects) {
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${RESULTS}`];
  const chosen = projects.flatMap((name) => ["--project", name]);
  runNode("node_modules/vitest/vitest.mjs", ["run", ...chosen, ...reporters]);
  /** @type {{ testResults: TestFile[] }} */
  const { testResults } = JSON.parse(readFileSync(RESULTS, "utf8"));
  return testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map(({ fullName, duration = 0 }) => ({
      name: `${basename(name)}: ${fullName}`,
      seconds: duration / 1000,
    })),
  );
}
