// Plays an answer from the start, and judges it against the original task.

import { guarded } from "../../engine/guard.js";
import type { Engine, EngineClass } from "../../engine/interface.js";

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

/** How far a scenario without an `end` is played. */
const HORIZON_US = 120_000_000;
const FIRST_STRIDE_US = 1_000_000;

/** Throws `Refused` if either scenario is invalid. */
export function replay(Simulator: EngineClass, { scenario, source, goals }: Answer): Replayed {
  return guarded(() => {
    const engine = new Simulator(scenario);
    try {
      const endUs = engine.end() ?? HORIZON_US;
      for (let untilUs = FIRST_STRIDE_US; ; untilUs *= 2) {
        engine.seek(Math.min(untilUs, endUs));
        const assessments = engine.assess(source).filter(({ goal }) => goals.includes(goal));
        if (untilUs >= endUs || assessments.every(({ reached }) => reached !== undefined))
          return { assessments, changes: engine.changes(source) };
      }
    } finally {
      engine.free();
    }
  });
}
