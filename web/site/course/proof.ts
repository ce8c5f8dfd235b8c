// The proof that a task was solved: the scenario that reached its goal, as a patch to the step's own.
// The patch ignores all prose, so it still applies once captions, goals or hints have been reworded.

import { isDesign } from "../../engine/builds.js";
import { programOf } from "../../player/scenario/program.js";
import { settingOf } from "../../player/scenario/tasks.js";
import { statementIn } from "../../shared/scenario-source.js";
import {
  captionIn,
  isProgramLine,
  keywordIn,
  readLine,
  wordsOf,
} from "../../shared/scenario-line.js";

/** The version of today's proofs and progress files. It grows whenever grading becomes stricter or a
 * task is replaced, because only a proof of an earlier version is tried by earlier rules. */
export const VERSION = 2;

export interface Proof {
  /** The version that was current when the task was solved. Imports and exports keep it. */
  readonly version: number;
  /** Lines as in a unified diff: "+" adds one, "-" removes one, and " " says where. */
  readonly patch: readonly string[];
  /** The nodes' program, if it is not the step's own. */
  readonly program?: string;
  /** The learner pressed "Run the solution". */
  readonly usedSolution: boolean;
  /** Their first answer to the task's question; empty if they have given none. A proof of
   * version 1 may lack it. */
  readonly answer?: string;
}

const isCaptionOrExpectation = (line: string): boolean =>
  keywordIn(line) === "expect" || captionIn(line) !== undefined;

/** A line without its comment; empty if it has no effect on the run. */
function essenceOf(line: string): string {
  if (["|", "scenario"].includes(keywordIn(line)) || isCaptionOrExpectation(line)) return "";
  return statementIn(line).trim();
}

const essentialLines = (text: string): string[] =>
  text.split(/\r?\n/).map(essenceOf).filter(Boolean);

export function proofOf(original: string, scenario: string, usedSolution: boolean): Proof {
  const patch = patchBetween(essentialLines(original), essentialLines(scenario));
  const program = programOf(scenario).source.trimEnd();
  const isOwn = program !== programOf(original).source.trimEnd();
  return { version: VERSION, patch, ...(isOwn && { program }), usedSolution };
}

/** Actions at the same instant happen in the order of their lines, so the patch keeps that order. */
function patchBetween(before: readonly string[], after: readonly string[]): string[] {
  const diff: string[] = [];
  let next = 0;
  for (const line of after) {
    const place = before.indexOf(line, next);
    if (place < 0) {
      diff.push(`+${line}`);
      continue;
    }
    diff.push(...before.slice(next, place).map((gone) => `-${gone}`));
    // A goal's words may change, so it is no landmark.
    if (keywordIn(line) !== "goal") diff.push(` ${line}`);
    next = place + 1;
  }
  diff.push(...before.slice(next).map((gone) => `-${gone}`));
  const isRepeated = (line: string): boolean => before.indexOf(line) !== before.lastIndexOf(line);
  const isNeeded = (entry: string, place: number): boolean =>
    !entry.startsWith(" ") || isRepeated(entry.slice(1)) || (diff[place + 1] ?? "").startsWith("+");
  return diff.some((entry) => !entry.startsWith(" ")) ? diff.filter(isNeeded) : [];
}

export const changesNothing = ({ patch, program }: Proof): boolean =>
  patch.length === 0 && program === undefined;

/** The check that an `expect` line names, as opposed to a comparison such as `p99 < 1s`. */
function expectedCheckIn(line: string): string | undefined {
  const [keyword, ...words] = wordsOf(readLine(line).tokens);
  if (keyword !== "expect") return undefined;
  const end = words.findIndex(
    (word, k) => ["at", "by", "within"].includes(word) && /^\d/.test(words[k + 1] ?? ""),
  );
  const name = words.slice(words[0] === "violated" ? 1 : 0, end < 0 ? undefined : end).join(" ");
  return /^[a-z ]+$/i.test(name) ? name : undefined;
}

/** A design is judged only by the checks that it names, so these outlast its other expectations. */
function promisesOf(text: string): string[] {
  const lines = isDesign(text) ? text.split(/\r?\n/) : [];
  const checks = new Set(lines.flatMap((line) => expectedCheckIn(line) ?? []));
  return [...checks].map((check) => `expect ${check}`);
}

/** The scenario that a proof stands for, given the step's scenario as it is now. */
export function scenarioOf(original: string, proof: Proof): string {
  if (changesNothing(proof)) return original;
  const { patch, program } = proof;
  const added = patch.filter((entry) => entry.startsWith("+"));
  // A setting can appear only once, and the step's own value may have changed since.
  const settings = new Set(added.flatMap((entry) => settingOf(entry.slice(1)) ?? []));
  const isKept = (line: string): boolean =>
    !isCaptionOrExpectation(line) && (program === undefined || !isProgramLine(line));
  const lines = original.trimEnd().split(/\r?\n/).filter(isKept);
  const essences = lines.map(essenceOf);
  const result: string[] = [];
  let next = 0;
  const copyUpTo = (end: number): void => {
    result.push(...lines.slice(next, end).filter((line) => !settings.has(settingOf(line) ?? "")));
    next = end;
  };
  for (const entry of patch) {
    const line = entry.slice(1);
    if (entry.startsWith("+")) {
      result.push(line);
      continue;
    }
    const place = essences.indexOf(line, next);
    if (place < 0) continue;
    copyUpTo(entry.startsWith("-") ? place : place + 1);
    next = place + 1;
  }
  copyUpTo(lines.length);
  const code = program?.split("\n").map((line) => (line === "" ? "|" : `| ${line}`)) ?? [];
  return `${[...result, ...promisesOf(original), ...code].join("\n")}\n`;
}

export const isVersion = (value: unknown): value is number =>
  typeof value === "number" && Number.isInteger(value) && value >= 1;

/** The proof in a JSON value, or undefined if it is not one. `implied` is its version if it names none. */
export function readProof(value: unknown, implied: number): Proof | undefined {
  const fields: Record<string, unknown> = { ...Object(value) };
  const { version = implied, patch, program, usedSolution, answer } = fields;
  if (!isVersion(version)) return undefined;
  if (!Array.isArray(patch) || typeof usedSolution !== "boolean") return undefined;
  if (!patch.every((entry): entry is string => typeof entry === "string" && /^[-+ ]./.test(entry)))
    return undefined;
  if (answer !== undefined && typeof answer !== "string") return undefined;
  const proof = { version, patch, usedSolution, ...(answer === undefined ? {} : { answer }) };
  if (program === undefined) return proof;
  return typeof program === "string" ? { ...proof, program } : undefined;
}
