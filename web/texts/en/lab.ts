// The texts of the Raft lab's test.

export const startLabTest = "Test all seeds";
export const stopLabTest = "Stop the test";
export const labUntested = "This code has not been tested with all seeds.";
export const labPassedThisCode = "This code has passed all seeds.";
export const labTests = "Testing…";
export const labStarts = "Starting";
export const labProgress = (passed: number, all: number) => `${passed} of ${all} seeds pass`;
export const labPasses = (seeds: number) => `All ${seeds} seeds pass.`;
export const labSeedFails = (seed: string) => `Seed ${seed} does not pass.`;
export const labSeedInDoubt = (seed: string) => `Seed ${seed} has no verdict, so it does not pass.`;
export const labDoubt = (reason: string) => `The lab could not tell, because ${reason}.`;
export const labShrinks = "Shrinking its run. Stop to see all of it.";
export const labCandidates = (count: number) => `Runs tried: ${count}`;
export const labRunIsShrunk = "It was shrunk to the smallest failing run found.";
export const labRunIsWhole = (reason: string) => `Its run was not shrunk: ${reason}`;
export const showLabFailure = "Show the failure";
export const showLabScenario = "Back to the task's scenario";
export const labStopped = "The test was stopped.";
export const labUnjudged = (passed: number) =>
  `There is no verdict. ${passed} ${passed === 1 ? "seed" : "seeds"} had passed.`;
export const labCannotTest = "The test could not run.";
export const labNeedsWorkers =
  "It needs web workers, and none has started. Try again, or use “happens-before maelstrom test”.";
export const labPassedBefore = "passed in an earlier test";
