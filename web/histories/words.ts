// Builds the sentences that describe a check. This file does not touch the DOM.

import * as texts from "#texts";
import { clockText } from "../shared/format.js";
import type { Bad, Look, Picture, Progress, Report, Unreadable } from "./interface.js";
import { Fate } from "./rows.js";
import type { Rows } from "./rows.js";

/** The maximum length of a result that is quoted in the headline. */
const LONGEST_FACT = 70;

/** The kind of verdict, which selects its colour and icon. */
export type Tone = "good" | "bad" | "unknown" | "none";

/** The headline of a verdict, and the text below it. */
export interface Verdict {
  readonly tone: Tone;
  readonly title: string;
  readonly under: string;
}

/** Describes the result of a check. `stopped` means that the user ended it, not the budget. */
export function verdictOf(
  { heading, report, bad, unit, keys }: Picture,
  stopped: boolean,
): Verdict {
  const made = texts.effortOfCheck(report.operations, keys.length, report.steps);
  if (bad !== null) return violated(bad.sentence, report, unit);
  if (report.verdict === "violated")
    return { tone: "bad", title: capital(heading), under: sentence(capital(report.reason)) };
  if (report.verdict === "unknown" && report.nothing_to_check)
    return { tone: "none", title: texts.verdictUnknown, under: sentence(capital(report.reason)) };
  if (report.verdict === "unknown") {
    const spent = report.out_of_memory ? texts.memorySpent : texts.budgetSpent;
    const why = stopped ? texts.searchStopped : spent;
    return {
      tone: "unknown",
      title: texts.verdictUnknown,
      under: texts.noOrderFoundYet(why, report.steps),
    };
  }
  const shown = heading === "linearizable" ? texts.numberedLineIsOne : "";
  return {
    tone: "good",
    title: capital(heading === "ok" ? texts.noViolationFound : heading),
    under: `${capital(report.reason)}${shown}. ${made}`,
  };
}

/**
 * Splits a reason like "get(x) returned 1; every order …" into a headline and the text below it.
 */
function violated(reason: string, report: Report, unit: string): Verdict {
  const [fact = "", ...rest] = reason.split("; ");
  const at = `${unit} ${report.first_unexplained ?? 0}`;
  const short = fact.length <= LONGEST_FACT;
  const certain = report.first_is_certain ? "" : texts.anotherKeyMayGoWrong;
  return {
    tone: "bad",
    title: texts.notLinearizableAt(short ? fact : texts.aResultIsWrong, at),
    under: `${sentence(capital(short ? rest.join("; ") : reason))}${certain}`,
  };
}

/** Describes the progress of a check. */
export function progressText(progress: Progress | undefined): string {
  if (progress === undefined) return texts.readingTheFile;
  const { steps, decided, parts } = progress;
  return parts > 1 ? texts.stepsAndKeysExplained(steps, decided, parts) : texts.stepsSoFar(steps);
}

/** The heading for an unreadable file, with the line number if it is known. */
export function unreadableText(name: string, unreadable: Unreadable | undefined): string {
  return unreadable === undefined
    ? texts.cannotBeRead(name)
    : texts.cannotBeReadFromLine(name, unreadable.line);
}

/** Adds a full stop unless the text already ends in punctuation. */
export function sentence(text: string): string {
  return `${text}${/[.!?:]$/.test(text) ? "" : "."}`;
}

/** Capitalises a text, unless it starts with an operation such as `get(x)`. */
export function capital(text: string): string {
  return /^[a-z]+\(/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
}

/** An operation's position in the file, such as "line 8 to 9" or "line 8, never returned". */
export function sourceText({ unit }: Picture, rows: Rows, row: number): string {
  const [from, to] = [rows.callAt[row] ?? 0, rows.endAt[row] ?? 0];
  return rows.fate[row] === Fate.Open
    ? texts.fromNeverReturned(unit, from)
    : texts.fromTo(unit, from, to);
}

/** Formats a call time such as "1.234 s", or returns undefined if it was not recorded. */
export function timeText(timeUs: number | undefined): string | undefined {
  return timeUs === undefined || Number.isNaN(timeUs) ? undefined : clockText(timeUs);
}

/** The label for a key's verdict. */
export function keyVerdictText(verdict: Picture["keys"][number]["verdict"]): string {
  if (verdict === "violated") return texts.notLinearizable;
  return verdict === "holds" ? texts.linearizable : texts.notDecided;
}

/** Why an operation cannot extend the order on display, if that order refuses it. */
export function refusalOf(bad: Bad | null, order: number, row: number): string | undefined {
  return bad?.orders[order]?.refused.find(({ operation }) => operation === row)?.reason;
}

/** Describes an operation in one sentence, for screen readers. */
export function spokenText(
  picture: Picture,
  rows: Rows,
  row: number,
  look: Look | undefined,
  refusal: string | undefined,
): string {
  const process = picture.processes[rows.process[row] ?? 0] ?? "";
  const parts = [texts.processDoes(process, rows.label(row)), sourceText(picture, rows, row)];
  if (picture.bad?.operation === row) parts.push(texts.theFirstUnexplained);
  if (refusal !== undefined) parts.push(refusal);
  else if (look?.place)
    parts.push(texts.placedBetween(look.place, look.before ?? "", look.after ?? ""));
  return `${parts.join("; ")}.`;
}
