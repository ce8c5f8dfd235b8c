// Works out what to tell a reader whose run has not done its task. All of it comes from replays.

import { guarded } from "../../engine/guard.js";
import type { EngineClass } from "../../engine/interface.js";
import { withEnd } from "../../player/input/run-end.js";
import { exerciseSource, withSolution } from "../../player/panels/tasks.js";
import type { Step } from "../course/model.js";
import { sentenceFor } from "./mistakes.js";
import type { Reading } from "./readings.js";
import { betterTiming } from "./timing.js";
import type { Timing } from "./timing.js";
import { changesOf, solves, trialOf, withEngine } from "./trial.js";

export interface Attempt {
  readonly scenario: string;
  readonly step: Pick<Step, "text" | "tasks">;
  readonly goal: string;
}

export interface Miss {
  /** The lesson's own sentence about this mistake, if it has one. */
  readonly sentence: string | undefined;
  readonly outcome: string;
  readonly readings: readonly Reading[];
  /** The reader's lines that made no difference to the run. */
  readonly idle: readonly string[];
  readonly timing: Timing | undefined;
}

/** The search for a better time plays about this many events, within these numbers of runs. */
const SEARCH = { events: 300_000, fewestRuns: 3, mostRuns: 40 };

/** Returns nothing if the attempt does its task after all, perhaps once the run has been extended.
 * Throws `Refused` if the scenario is invalid. */
export function diagnose(Simulator: EngineClass, attempt: Attempt): Miss | undefined {
  const { scenario, step, goal } = attempt;
  const judged = { source: exerciseSource(step), goal };
  const { solution = "", mistakes = [] } = step.tasks.find((it) => it.goal === goal) ?? {};
  return guarded(() => {
    const trial = trialOf(Simulator, scenario, judged);
    if (trial.isSolved) return undefined;
    const neededUs = withEngine(Simulator, scenario, (it) => it.end_needed(judged.source));
    if (neededUs !== undefined && solves(Simulator, withEnd(scenario, neededUs + 1), judged))
      return undefined;
    const sentence = sentenceFor(trial, {
      mistakes,
      solution,
      otherSolutions: step.tasks.flatMap((it) => (it.goal === goal ? [] : it.solution)),
      changesOf: (edits) =>
        withEngine(Simulator, withSolution(step.text, edits), (it) => changesOf(it, judged)),
      trialOf: (edits) => trialOf(Simulator, withSolution(step.text, edits), judged),
    });
    const runs = Math.max(SEARCH.fewestRuns, Math.floor(SEARCH.events / (trial.events + 1)));
    const timing = betterTiming({
      scenario,
      original: step.text,
      solution,
      endUs: trial.endUs,
      most: Math.min(runs, SEARCH.mostRuns),
      solves: (moved) => solves(Simulator, moved, judged),
    });
    const idle = trial.changes.flatMap(({ after, time_us }) =>
      after !== "" && time_us === undefined ? after : [],
    );
    return { sentence, outcome: trial.outcome, readings: trial.readings, idle, timing };
  });
}
