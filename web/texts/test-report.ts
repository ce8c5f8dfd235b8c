// The words of the panel beside a test that `happens-before maelstrom serve` shows.

export const tab = "Test";
export const verdicts = {
  holds: "The test passed",
  violated: "The test failed",
  unknown: "The result is unknown",
};
export const outcomes = { holds: "passed", violated: "failed", unknown: "unknown" };
export const checkDetail = (status: string, detail: string) => {
  if (status === "violated") return detail;
  return status === "holds" ? `It examined ${detail}.` : `The reason is that ${detail}.`;
};
export const notJudged = (checks: readonly string[]) =>
  `Not judged: ${checks.join(", ").toLowerCase()}.`;
export const warning = (text: string) => `Warning: ${text}`;
export const goToFailure = "Go to the failure";
export const latency = "Latency";
export const latencyPlot = "A plot of each operation's latency over the time of the test";
export const rate = "Rate";
export const ratePlot = "A plot of the operations per second over the time of the test";
export const figures = "Figures";
export const allTests = "All tests, latest first";
export const olderTests = (count: number) => `${count} older ${count === 1 ? "test" : "tests"}`;
export const files = "Files";
export const noSuchTest = (name: string) => `${name} is not part of a finished test.`;
