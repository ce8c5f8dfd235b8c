// The texts of the search for a seed that violates a check.

import { amount, counted } from "./counts.js";

export const search = "Search";
export const engineStopped = "The engine stopped.";
export const searchStoppedBy = (reason: string) => `The search stopped: ${reason}`;
export const exploreHelp =
  "The search runs this scenario with one seed after another until a check is violated. It then shrinks the scenario to the lines that the violation needs. Everything runs in your browser.";
export const expectNoViolation =
  "No bug is switched on, so expect to find nothing unless the faults or settings go beyond what the protocol guarantees. To see a violation, switch on a bug in Settings.";
export const onlyOwnFaults = "Only the scenario's own faults";
export const andChaosLight = "Add occasional random faults";
export const andChaosSteady = "Add frequent random faults";
export const andChaosHeavy = "Add many random faults at once";
export const onlyTheseSeedsHold =
  "These seeds found no violation, but that is not a proof. Random faults, more clients or a longer run cover more cases.";
export const gettingReady = "Starting…";
export const workerCount = (workers: number) =>
  `Searching on ${counted(workers, "thread", "threads")}.`;
export const seedsHold = (seeds: number) => `${counted(seeds, "seed", "seeds")}, 0 violations`;
export const seedsHoldAtRate = (seeds: number, rate: number) =>
  `${counted(seeds, "seed", "seeds")}, 0 violations, ${amount(rate)}/s`;
export const searchIsUnknown = (seeds: number) =>
  `The result is unknown after ${counted(seeds, "seed", "seeds")}.`;
export const seedsWithoutAVerdict = (seeds: number) =>
  `${counted(seeds, "seed", "seeds")} reached a limit or left a check undecided, so a violation may have been missed.`;
export const notJudgedWithAnySeed = (names: readonly string[]) =>
  `The search has not judged ${names.map((name) => `“${name}”`).join(", ")}.`;
export const searchSkipsLines =
  "It judges the protocol's checks, but not the scenario's own lines.";
export const makingItSmaller = "Shrinking the scenario…";
export const openShrunkRun = "Open the shrunk scenario";
export const smallEnough = "Stop shrinking";
/** A scenario's lines, and the actions that its `chaos` line draws. */
export const scenarioSize = (lines: number, drawn: number) =>
  counted(lines, "line", "lines") +
  (drawn === 0 ? "" : ` and ${counted(drawn, "random action", "random actions")}`);
export const linesBecame = (before: string, after: string) =>
  `The scenario was shrunk from ${before} to ${after}.`;
export const seedBreaksIt = (seed: number) => `Seed ${seed} violates a check.`;
export const seedBreaks = (seed: number, check: string) => `Seed ${seed} violates “${check}”.`;
export const firstFoundWith = (seed: number) =>
  `The search first found this violation with seed ${seed}. Shrinking changed the seed to get a shorter run.`;
export const shrinking = (before: string, now: string, left: number, tried: number) =>
  `Tried ${counted(tried, "smaller scenario", "smaller scenarios")} so far. Of ${before}, the best keeps ${now}, with ${counted(left, "fault", "faults")}.`;
export const shrunk = (before: string, now: string, left: number, tried: number) =>
  `Shrunk from ${before} to ${now}, with ${counted(left, "fault", "faults")}, after trying ${counted(tried, "smaller scenario", "smaller scenarios")}.`;
export const searchNeedsWorkers =
  "Searching seeds for a program needs web workers, which cannot start here. Open the scenario in the playground.";
