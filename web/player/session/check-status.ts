// The status of a check in words and as a symbol, and the summary of several.

import * as texts from "#texts";
import type { TemplateResult } from "lit";
import type { CheckStatus, ShownCheck } from "../../engine/interface.js";
import * as icons from "../../shared/icons.js";

/** An `expect`, `always` or `never` line is a test of the scenario, not a check of the protocol. */
export const isTest = (check: ShownCheck): boolean => check.formal === "";

/** Violated by an event. An expectation, which has no formal name, is only not met. */
export const isBroken = (check: ShownCheck): boolean =>
  check.status === "violated" && !isTest(check);

export const STATUS_ICONS: Record<CheckStatus, TemplateResult> = {
  holds: icons.tick,
  violated: icons.octagon,
  unknown: icons.unknown,
  "not judged": icons.notJudged,
  "not due": icons.pending,
};

export function statusText(check: ShownCheck): string {
  const unknown = check.is_pending ? texts.tooEarlyToTell : texts.isUnknown;
  return {
    holds: texts.holdsSoFar,
    violated: check.is_so_far ? texts.notMetSoFar : texts.isViolated,
    unknown,
    "not judged": texts.notJudged,
    "not due": texts.notDueYet,
  }[check.status];
}

const count = (among: readonly ShownCheck[], status: CheckStatus): number =>
  among.filter((check) => check.status === status).length;

/** The verdict on a run in a few words. */
interface Summary {
  readonly text: string;
  /** The status whose symbol goes with it. */
  readonly status: CheckStatus;
}

export function summaryOf(all: readonly ShownCheck[]): Summary {
  const checks = all.filter((check) => !isTest(check));
  const [broken, unmet] = [count(checks, "violated"), count(all, "violated")];
  if (broken > 0) return { text: texts.violatedCount(broken), status: "violated" };
  const isFinal = all.some((check) => check.status === "violated" && !check.is_so_far);
  const unmetText = isFinal ? texts.unmetCount : texts.unmetSoFarCount;
  if (unmet > 0) return { text: unmetText(unmet), status: "violated" };
  const unknown = count(all, "unknown");
  if (unknown > 0) return { text: texts.unknownCount(unknown), status: "unknown" };
  const holding = count(checks, "holds");
  if (holding === 0) return { text: texts.nothingJudged, status: "not judged" };
  if (holding === checks.length) return { text: texts.allHold, status: "holds" };
  const text = `${texts.holdingCount(holding)}, ${texts.notJudgedCount(checks.length - holding)}`;
  return { text, status: "holds" };
}
