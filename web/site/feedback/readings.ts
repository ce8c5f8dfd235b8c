// Puts into words what a goal wants, beside what a run has reached. The engine supplies both.

import type { Engine, Shortfall } from "../../engine/interface.js";
import * as texts from "../../texts/pages.js";

/** One part of a goal that a run has missed. */
export interface Reading {
  readonly subject: string;
  readonly wanted: string;
  readonly reached: string;
}

/** The unmet parts of the goal with this description. The engine is at the end of its run. */
export const readingsOf = (engine: Engine, goal: string): Reading[] =>
  engine.shortfalls(goal).map((it) => readingOf(engine, it));

function readingOf(engine: Engine, it: Shortfall): Reading {
  if (it.kind === "not-violated") {
    const reached = it.holds ? texts.checkHolds : texts.checkUndecided;
    return { subject: texts.checkCalled(it.check), wanted: texts.checkViolated, reached };
  }
  if (it.kind === "violated") {
    const subject = texts.checkCalled(it.check);
    return { subject, wanted: texts.checkHolds, reached: texts.checkViolated };
  }
  if (it.kind === "false") {
    const subject = texts.atTheEnd(texts.claimCalled(it.property));
    return { subject, wanted: texts.isTrue, reached: texts.isFalse };
  }
  if (it.kind === "events") {
    const about = engine.declaration().events.find(({ name }) => name === it.event)?.about;
    const subject = texts.eventCalled(it.event, it.node, about);
    return { subject, wanted: texts.times(it.wanted), reached: texts.times(it.found) };
  }
  const subject = it.node === "" ? texts.totalCalled(it.name) : texts.fieldOf(it.node, it.name);
  const wanted = texts.compared(it.operator, it.wanted);
  return { subject: texts.atTheEnd(subject), wanted, reached: it.found };
}
