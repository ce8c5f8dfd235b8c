// What the page says of a check, in sentences. Never touches the page.

import * as texts from "#texts";
import { clockText } from "../shared/format.js";
import type { Bad, Look, Picture, Progress, Report, Unreadable } from "./interface.js";
import { Fate } from "./rows.js";
import type { Rows } from "./rows.js";

/** Characters of a fact that can be said large. */
const LONGEST_FACT = 70;

/** What the picture looks like as a whole. */
export type Tone = "good" | "bad" | "unknown" | "none";

/** The verdict in big words, and what stands under it. */
export interface Verdict {
  readonly tone: Tone;
  readonly title: string;
  readonly under: string;
}

/** The end of a check; `stopped`: by hand, not by its budget. */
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

/** "get(x) returned 1; every order … leaves 2": the fact is said large, the rest under it. */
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

/** How far a check is. */
export function progressText(progress: Progress | undefined): string {
  if (progress === undefined) return texts.readingTheFile;
  const { steps, decided, parts } = progress;
  return parts > 1 ? texts.stepsAndKeysExplained(steps, decided, parts) : texts.stepsSoFar(steps);
}

/** Why a file cannot be read, by its line. */
export function unreadableText(name: string, unreadable: Unreadable | undefined): string {
  return unreadable === undefined
    ? texts.cannotBeRead(name)
    : texts.cannotBeReadFromLine(name, unreadable.line);
}

/** With a full stop. */
export function sentence(text: string): string {
  return `${text}${/[.!?:]$/.test(text) ? "" : "."}`;
}

/** With a capital, but for the name of an operation. */
export function capital(text: string): string {
  return /^[a-z]+\(/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
}

/** "line 8 to 9", "line 8, never returned". */
export function placeText({ unit }: Picture, rows: Rows, row: number): string {
  const [from, to] = [rows.callAt[row] ?? 0, rows.endAt[row] ?? 0];
  return rows.fate[row] === Fate.Open
    ? texts.fromNeverReturned(unit, from)
    : texts.fromTo(unit, from, to);
}

/** "1.234 s": when an operation was called, if its file says so. */
export function timeText(timeUs: number | undefined): string | undefined {
  return timeUs === undefined || Number.isNaN(timeUs) ? undefined : clockText(timeUs);
}

/** What is known of the operations of one key. */
export function keyVerdictText(verdict: Picture["keys"][number]["verdict"]): string {
  if (verdict === "violated") return texts.notLinearizable;
  return verdict === "holds" ? texts.linearizable : texts.notDecided;
}

/** Why an operation is refused by the order that is shown. */
export function refusalOf(bad: Bad | null, order: number, row: number): string | undefined {
  return bad?.orders[order]?.refused.find(({ operation }) => operation === row)?.reason;
}

/** An operation in one sentence, for those who do not see the picture. */
export function spokenText(
  picture: Picture,
  rows: Rows,
  row: number,
  look: Look | undefined,
  refusal: string | undefined,
): string {
  const process = picture.processes[rows.process[row] ?? 0] ?? "";
  const parts = [texts.processDoes(process, rows.label(row)), placeText(picture, rows, row)];
  if (picture.bad?.operation === row) parts.push(texts.theFirstUnexplained);
  if (refusal !== undefined) parts.push(refusal);
  else if (look?.place)
    parts.push(texts.placedBetween(look.place, look.before ?? "", look.after ?? ""));
  return `${parts.join("; ")}.`;
}
