// The texts of two runs side by side.

export const originalRun = "Original run";
export const inTheOriginal = "In the original";
export const thisRunOf = (protocol: string) => `This run: ${protocol}`;
export const checksOf = (run: string) => `Checks: ${run}`;
export const showThePanel = "Side panel";
export const sideBySideTitle = (what: string) => `Side by side: ${what}`;
export const sameSoFar =
  "Both runs get the same faults at the same times. So far they behave the same.";
export const forkedAt = (time: string) =>
  `Forked at ${time}. Now change something in this run, and see where it diverges from the original.`;
export const runsDivergeAt = "The runs diverge at";
export const nothingHappens = "nothing happens";
export const inThisRun = "In this run:";
export const thisRunHeading = "This run";
export const withBug = (name: string) => `With ${name}`;
export const withTheBug = "With the bug";
export const withoutBug = (name: string) => `Without ${name}`;
export const withoutTheBug = "Without the bug";
export const clientAsks = (who: string, what: string) => `${who} sends ${what}`;
export const clientAnswered = (who: string, what: string) => `${who} gets the reply to ${what}`;
export const clientWaits = (who: string) => `${who} is still waiting`;
