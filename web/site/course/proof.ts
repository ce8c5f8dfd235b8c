// The proof that a task was solved: the scenario that reached its goal, as a patch to the step's own.
// The patch ignores all prose, so it still applies once captions, goals or hints have been reworded.

import { isProgramLine, programOf } from "../../player/code/program.js";

export interface Proof {
  /** Lines as in a unified diff: "+" adds one, "-" removes one, and " " says where. */
  readonly patch: readonly string[];
  /** The nodes' program, if it is not the step's own. */
  readonly program?: string;
  /** The learner pressed "Run the solution". */
  readonly usedSolution: boolean;
}

const STRING_OR_COMMENT = /("(?:[^"\\]|\\.)*"|“[^”]*”)|(?:#|\/\/)(?!\d).*/g;
/** The title, captions and expectations, which have no effect on a run. */
const PROSE = /^(?:(?:scenario|expect)\s|(?:at|when)\s[^"“]*\b(?:say\s+["“]|expect\s))/;

/** A line without its comment; empty if it has no effect on the run. */
function essenceOf(line: string): string {
  if (isProgramLine(line)) return "";
  const code = line.replace(STRING_OR_COMMENT, "$1").trim();
  return PROSE.test(code) ? "" : code;
}

const essentialLines = (text: string): string[] =>
  text.split(/\r?\n/).map(essenceOf).filter(Boolean);

export function proofOf(original: string, scenario: string, usedSolution: boolean): Proof {
  const patch = patchBetween(essentialLines(original), essentialLines(scenario));
  const program = programOf(scenario).source.trimEnd();
  const isOwn = program !== programOf(original).source.trimEnd();
  return isOwn ? { patch, program, usedSolution } : { patch, usedSolution };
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
    diff.push(...before.slice(next, place).map((gone) => `-${gone}`), ` ${line}`);
    next = place + 1;
  }
  diff.push(...before.slice(next).map((gone) => `-${gone}`));
  const isRepeated = (line: string): boolean => before.indexOf(line) !== before.lastIndexOf(line);
  const isNeeded = (entry: string, place: number): boolean =>
    !entry.startsWith(" ") || isRepeated(entry.slice(1)) || /^\+/.test(diff[place + 1] ?? "");
  return diff.some((entry) => !entry.startsWith(" ")) ? diff.filter(isNeeded) : [];
}
