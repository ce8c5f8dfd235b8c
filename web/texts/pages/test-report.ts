// The texts of the panel beside a test that `happens-before maelstrom serve` shows.

import { counted } from "../en/counts.js";

export const testTab = "Test";
export const testVerdicts = {
  holds: "The test passed",
  violated: "The test failed",
  unknown: "The result is unknown",
};
export const testOutcomes = { holds: "passed", violated: "failed", unknown: "unknown" };
export const testCheckDetail = (status: string, detail: string) => {
  if (status === "violated") return detail;
  return status === "holds" ? `It examined ${detail}.` : `The reason is that ${detail}.`;
};
export const testChecksNotJudged = (checks: readonly string[]) =>
  `Not judged: ${checks.join(", ").toLowerCase()}.`;
export const testWarning = (text: string) => `Warning: ${text}`;
export const goToFailure = "Go to the failure";
export const testLatency = "Latency";
export const testLatencyPlot = "A plot of each operation's latency over the time of the test";
export const testRate = "Rate";
export const testRatePlot = "A plot of the operations per second over the time of the test";
export const testFigures = "Figures";
export const allTests = "All tests, latest first";
export const olderTests = (tests: number) => counted(tests, "older test", "older tests");
export const testFiles = "Files";
export const noSuchTest = (name: string) => `${name} is not part of a finished test.`;
export const testShowsShrunkRun =
  "The picture shows the smallest failing run that was found. This report is about the whole run.";
export const watchWholeRun = "Watch the whole run";
export const watchShrunkRun = "Watch the smallest failing run";
