// Plays an answer from the start, and judges it against the original task.

import { labTest } from "../../engine/builds.js";
import { guarded } from "../../engine/guard.js";
import type { Assessment, Engine, EngineClass } from "../../engine/interface.js";
import { codeOf } from "../../player/scenario/program.js";
import { labStageOf, tasksIn } from "../../player/scenario/tasks.js";
import type { Task } from "../../player/scenario/tasks.js";
import * as texts from "../../texts/pages.js";

export interface Answer {
  readonly scenario: string;
  /** The original scenario, with the notes under its goals. */
  readonly source: string;
  /** The goals of interest. The replay stops once all of them count. */
  readonly goals: readonly string[];
}

export interface Replayed {
  readonly assessments: ReturnType<Engine["assess"]>;
  readonly changes: ReturnType<Engine["changes"]>;
}

/** An answer without an `end` may have been watched for long before it reached its goal. */
const WATCHED_US = 120_000_000;
const FIRST_STRIDE_US = 1_000_000;

/** Throws `Refused` if either scenario is invalid. */
export function replay(Simulator: EngineClass, { scenario, source, goals }: Answer): Replayed {
  return guarded(() => {
    const engine = new Simulator(scenario);
    try {
      const tested = tasksIn(source)
        .filter(({ goal }) => goals.includes(goal))
        .flatMap((task) => testedInLab(task, scenario) ?? []);
      if (tested.length > 0 && tested.length === goals.length)
        return { assessments: tested, changes: engine.changes(source) };
      const endUs = engine.length_covering(WATCHED_US);
      for (let untilUs = FIRST_STRIDE_US; ; untilUs *= 2) {
        engine.seek(Math.min(untilUs, endUs));
        const assessments = engine
          .assess(source)
          .filter(({ goal }) => goals.includes(goal))
          .map((it) => tested.find(({ goal }) => goal === it.goal) ?? it);
        if (untilUs >= endUs || assessments.every(({ reached }) => reached !== undefined))
          return { assessments, changes: engine.changes(source) };
      }
    } finally {
      engine.free();
    }
  });
}

/** A stage of the Raft lab takes only the program from an answer, and plays it with all its seeds. */
function testedInLab(task: Task, scenario: string): Assessment | undefined {
  const stage = labStageOf(task);
  if (stage === undefined) return undefined;
  const { goal, explanation } = task;
  const test = labTest(stage, codeOf(scenario));
  try {
    for (const seed of test.seeds()) {
      const failure = test.play(seed);
      if (failure)
        return {
          goal,
          reached: undefined,
          objection: texts.failsWithSeed(seed, failure.reason),
          explanation: "",
        };
    }
    const words = [explanation, ...test.caveats([test.coverage()])];
    return { goal, reached: 0, objection: "", explanation: words.join(" ") };
  } finally {
    test.free();
  }
}
