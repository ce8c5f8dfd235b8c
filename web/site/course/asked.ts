// The last time that a prediction was asked.

import { fieldsOf } from "../../shared/store.js";

export interface Asked {
  /** The lesson that the reader was working on. */
  readonly during: string;
  readonly atMs: number;
  readonly wasRight: boolean;
}

export function readAsked(value: unknown): Asked {
  const { during, atMs, wasRight } = fieldsOf(value);
  return {
    during: typeof during === "string" ? during : "",
    atMs: typeof atMs === "number" && Number.isFinite(atMs) ? atMs : 0,
    wasRight: wasRight === true,
  };
}

/** A question that has been put right stays so. Otherwise the later time counts. */
export function mergedAsked(a: Asked, b: Asked): Asked {
  const lead = Number(a.wasRight) - Number(b.wasRight) || a.atMs - b.atMs;
  return lead > 0 || (lead === 0 && a.during < b.during) ? a : b;
}
