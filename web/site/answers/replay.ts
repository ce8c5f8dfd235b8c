// Plays an answer from the start, and judges it against the original task.

import { caveatsOf, labTest, warningOf } from "../../engine/builds.js";
import { guarded } from "../../engine/guard.js";
import type { Assessment, Engine, EngineClass } from "../../engine/interface.js";
import { codeOf } from "../../player/scenario/program.js";
import { readSetting } from "../../player/scenario/setting-lines.js";
import { labStageOf, tasksIn } from "../../player/scenario/tasks.js";
import type { Task } from "../../player/scenario/tasks.js";
import * as texts from "../../texts/pages.js";

export interface Answer {
  readonly scenario: string;
  /** The original scenario, with the notes under its goals. */
  readonly source: string;
  /** The goals of interest. The replay stops once all of them count. */
  readonly goals: readonly string[];
  /** Passes a program that has skipped its task, as the rules of version 1 did. */
  readonly maySkipTask?: boolean;
}

export interface Replayed {
  readonly assessments: ReturnType<Engine["assess"]>;
  readonly changes: ReturnType<Engine["changes"]>;
  /** What the test of a program has not shown, in the words that its author saw. */
  readonly caveats: readonly string[];
  /** What is missing, if it passes only because of `maySkipTask`. */
  readonly skipped?: string | undefined;
}

/** An answer without an `end` may have been watched for long before it reached its goal. */
const WATCHED_US = 120_000_000;
const FIRST_STRIDE_US = 1_000_000;

/** Throws `Refused` if either scenario is invalid. */
export function replay(Simulator: EngineClass, answer: Answer): Replayed {
  const today = replayOnce(Simulator, answer);
  const isChallenge = readSetting(answer.source, "set challenge") !== undefined;
  if (hasPassed(today) || !isChallenge || !answer.maySkipTask) return today;
  const [scenario, source] = [withoutTask(answer.scenario), withoutTask(answer.source)];
  const earlier = replayOnce(Simulator, { ...answer, scenario, source });
  return hasPassed(earlier) ? { ...earlier, changes: today.changes, skipped: today.why } : today;
}

const hasPassed = ({ assessments }: Replayed): boolean =>
  assessments.every(({ reached }) => reached !== undefined);

const withoutTask = (text: string): string =>
  text.replace(/^set challenge .*$/m, "$&\nset judge-task off");

/** `why` is the reason of the first check that does not hold. */
function replayOnce(Simulator: EngineClass, answer: Answer): Replayed & { why: string } {
  const { scenario, source, goals } = answer;
  return guarded(() => {
    const engine = new Simulator(scenario);
    try {
      const tests = tasksIn(source)
        .filter(({ goal }) => goals.includes(goal))
        .flatMap((task) => testedInLab(task, answer) ?? []);
      const tested = tests.map(({ assessment }) => assessment);
      const result = (assessments: Assessment[]): Replayed & { why: string } => ({
        assessments,
        changes: engine.changes(source),
        caveats: [...tests.flatMap(({ caveats }) => caveats), ...caveatsIn(engine)],
        skipped: tests.find(({ skipped }) => skipped !== undefined)?.skipped,
        why: whyNotIn(engine),
      });
      if (tested.length > 0 && tested.length === goals.length) return result(tested);
      const endUs = engine.length_covering(WATCHED_US);
      for (let untilUs = FIRST_STRIDE_US; ; untilUs *= 2) {
        engine.seek(Math.min(untilUs, endUs));
        const assessments = engine
          .assess(source)
          .filter(({ goal }) => goals.includes(goal))
          .map((it) => tested.find(({ goal }) => goal === it.goal) ?? it);
        if (untilUs >= endUs || assessments.every(({ reached }) => reached !== undefined))
          return result(assessments);
      }
    } finally {
      engine.free();
    }
  });
}

const caveatsIn = (engine: Engine): string[] => [warningOf(engine) ?? [], caveatsOf(engine)].flat();

const whyNotIn = (engine: Engine): string =>
  engine.violation()?.statement ??
  engine.checks().find(({ status }) => status === "unknown")?.detail ??
  "";

/** A stage of the Raft lab takes only the program from an answer, and plays it with all its seeds. */
function testedInLab(
  task: Task,
  { scenario, maySkipTask }: Answer,
): { assessment: Assessment; caveats: string[]; skipped?: string | undefined } | undefined {
  const stage = labStageOf(task);
  if (stage === undefined) return undefined;
  const { goal } = task;
  const test = labTest(stage, codeOf(scenario));
  try {
    let skipped: string | undefined;
    for (const seed of test.seeds()) {
      const failure = test.play(seed);
      if (failure === undefined) continue;
      if (!(failure.lacks_evidence && maySkipTask)) {
        const objection = texts.failsWithSeed(seed, failure.reason);
        return {
          assessment: { goal, reached: undefined, objection, explanation: "" },
          caveats: [],
        };
      }
      skipped ??= failure.reason;
    }
    const caveats = test.caveats([test.coverage()]);
    const explanation = [task.explanation, ...caveats].join(" ");
    return { assessment: { goal, reached: 0, objection: "", explanation }, caveats, skipped };
  } finally {
    test.free();
  }
}
