// The rows of the table that compares protocols. Each figure has one definition for all of them.

import * as texts from "#texts";
import type { CheckView, ClaimsView, Counts, Measurements } from "../../../engine/interface.js";
import { bytesText, countText, millisecondsText } from "../../../shared/quantities.js";
import { isBroken, isTest, summaryOf } from "../../session/check-status.js";
import { overallReadings } from "../../session/measurements.js";

/** What one protocol's run has shown. */
export interface Costs {
  readonly counts: Counts;
  readonly measured: Measurements | undefined;
  readonly checks: readonly CheckView[];
  readonly claims: ClaimsView;
}

export interface Row {
  readonly label: string;
  readonly value: (costs: Costs) => string;
}

/** A figure that exists only if an operation was answered. */
const ofAnswers =
  (text: (counts: Counts) => string) =>
  ({ counts }: Costs): string =>
    counts.answered > 0 ? text(counts) : "–";

const perAnswer = ofAnswers(({ messages, answered }) => (messages / answered).toFixed(1));

const mainRows = (): Row[] => [
  { label: texts.checks, value: verdict },
  { label: texts.operationsCompleted, value: ({ counts }) => countText(counts.answered) },
  { label: texts.medianWait, value: ofAnswers(({ wait }) => millisecondsText(wait)) },
  { label: texts.timeUnavailable, value: ({ counts }) => millisecondsText(counts.unavailable) },
  { label: texts.messagesBetweenServers, value: ({ counts }) => countText(counts.messages) },
];

const otherRows = (): Row[] => [
  { label: texts.operationsTimedOut, value: ({ counts }) => countText(counts.given_up) },
  { label: texts.maximumWait, value: ofAnswers((it) => millisecondsText(it.wait_longest)) },
  { label: texts.messagesPerAnswer, value: perAnswer },
  { label: texts.bytesBetweenServers, value: ({ counts }) => bytesText(counts.bytes) },
  { label: texts.delaysToAnAnswer, value: ofAnswers(({ rounds }) => String(rounds)) },
  { label: texts.syncsOfDisks, value: ({ counts }) => countText(counts.syncs) },
  { label: texts.syncsBeforeAnAnswer, value: ofAnswers((it) => String(it.syncs_waited)) },
  { label: texts.leaders, value: ({ counts }) => countText(counts.leaders) },
];

/** The rows that the table opens with, and the rest. A row of zeros says nothing, and a measurement
 * that one protocol lacks compares nothing, so those are left out. */
export function costRows(all: readonly Costs[]): { main: Row[]; others: Row[] } {
  const tells = ({ value }: Row): boolean =>
    all.some((costs) => !/^(?:0(?: ms)?|–)$/.test(value(costs)));
  const measured = overallReadings()
    .filter(({ label }) => label !== texts.medianWait && all.every((it) => it.measured))
    .map(({ label, value }): Row => ({ label, value: (it) => value(it.measured) }));
  return { main: mainRows().filter(tells), others: [...otherRows(), ...measured].filter(tells) };
}

function verdict({ checks, claims }: Costs): string {
  // A violation that the scenario expects is still one that the protocols differ in.
  const own = checks.filter((check) => !isTest(check));
  const violated = own.filter(isBroken).length + claims.violated_lines.length;
  if (violated > 0) return texts.violatedCross(violated);
  if (claims.conclusion !== "holds") return texts.isUnknown;
  const { text } = summaryOf(own);
  return text === texts.allHold ? texts.allHoldTick : text;
}
