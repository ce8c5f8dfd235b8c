// What a goal wants, beside what a run has reached. The engine supplies both: lines that only observe
// are added to the scenario, and their verdicts are read at its end.

import type { Engine } from "../../engine/interface.js";
import { statementIn } from "../../shared/scenario-source.js";
import * as texts from "../../texts/pages.js";

/** One part of a goal that a run has missed. */
export interface Reading {
  readonly subject: string;
  readonly wanted: string;
  readonly reached: string;
}

/** The parts of a `goal` line. */
export interface Condition {
  /** The check that has to be violated. */
  readonly broken?: string;
  readonly property?: string;
  readonly events?: { readonly count: number; readonly name: string; readonly node: string };
}

const GOAL = /^\s*goal\s+"(?:[^"\\]|\\.)*"\s+(.*?)(?:\s*\bafter (\d+) (\S+)(?: of (\S+))?)?\s*$/;
const COMPARISON = /^(.+?) (<=|>=|!=|<|>|=) (.+)$/;
const FIELD = /^([a-z]\d+) ("[^"]+"|\S+)(?: (.+))?$/;
const PROBE = "probe ";

export function conditionOf(goalLine: string): Condition {
  const [, rest = "", count, name = "", node = ""] = GOAL.exec(statementIn(goalLine)) ?? [];
  const broken = /^violated (.+)/.exec(rest)?.[1];
  if (broken !== undefined) return { broken };
  // Only a comparison reports the value that it has found.
  const property = rest.replace(/^(answered|committed) (?=\d)/, "$1 >= ");
  return {
    ...(property === "" ? {} : { property }),
    ...(count === undefined ? {} : { events: { count: Number(count), name, node } }),
  };
}

/** The scenario with the lines that observe a condition. They come last, and do not affect the run. */
export function withProbes(scenario: string, { broken, property, events }: Condition): string {
  const counters = Array.from({ length: events?.count ?? 0 }, (_, place) => {
    const of = events?.node ? ` of ${events.node}` : "";
    return `goal "${PROBE}${place + 1}" after ${place + 1} ${events?.name}${of}`;
  });
  const expectation = broken ?? property;
  const last = expectation === undefined ? [] : [`expect ${expectation}`];
  return [scenario.trimEnd(), ...counters, ...last].join("\n");
}

/** The unmet parts of the condition. The engine is at the end of a scenario from `withProbes`. */
export function readingsOf(engine: Engine, { broken, property, events }: Condition): Reading[] {
  const lastLine = engine.text().split("\n").length;
  // A check that the scenario expects already has its verdict on that earlier line.
  const name = (broken ?? property ?? "").toLowerCase();
  const verdict = engine
    .checks()
    .find(
      (it) =>
        it.line === lastLine || [it.plain, it.formal].some((n) => n && n.toLowerCase() === name),
    );
  const readings: Reading[] = [];
  if (broken !== undefined && verdict?.state !== "violated") {
    const subject = texts.checkCalled(verdict?.plain ?? broken);
    const reached = verdict?.status === "holds" ? texts.checkHolds : texts.checkUndecided;
    readings.push({ subject, wanted: texts.checkViolated, reached });
  }
  if (property !== undefined && verdict?.state === "violated")
    readings.push(propertyReading(property, verdict.detail));
  const seen = engine.goals().filter((it) => it.text.startsWith(PROBE) && it.reached !== undefined);
  if (events && seen.length < events.count) {
    const about = engine.declaration().events.find((it) => it.name === events.name)?.about;
    const subject = texts.eventCalled(events.name, events.node, about);
    readings.push({
      subject,
      wanted: texts.times(events.count),
      reached: texts.times(seen.length),
    });
  }
  const violation = engine.violation();
  if (property !== undefined && violation !== undefined) {
    const subject = texts.checkCalled(violation.check);
    const reading = { subject, wanted: texts.checkHolds, reached: texts.checkViolated };
    const isTheProperty = verdict?.plain === violation.check;
    return isTheProperty ? [reading, ...readings.slice(1)] : [...readings, reading];
  }
  return readings;
}

/** `detail` is like "not met at 2.500 s: the value is 3". */
function propertyReading(property: string, detail: string): Reading {
  const found = /: (?:the value is )?(.*)/.exec(detail)?.[1];
  const [, left = property, operator = "=", right] = COMPARISON.exec(property) ?? [];
  const [, node, field = "", value] = FIELD.exec(left) ?? [];
  const wanted = right ?? value;
  if (wanted === undefined || found === undefined)
    return {
      subject: texts.atTheEnd(texts.claimCalled(property)),
      wanted: texts.isTrue,
      reached: texts.isFalse,
    };
  const subject = node ? texts.fieldOf(node, field.replaceAll('"', "")) : texts.totalCalled(left);
  return {
    subject: texts.atTheEnd(subject),
    wanted: texts.compared(operator, wanted.replaceAll('"', "")),
    reached: found,
  };
}
