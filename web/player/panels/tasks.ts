// Reads the notes under a scenario's goals, and applies a solution. The format is in docs/lessons.md;
// `happens-before test` reads it by the same rules.

import { timeOf } from "./hints.js";
import {
  type Directive,
  directivesIn,
  isCommentOrBlank,
  noteIn,
} from "../../shared/scenario-source.js";

export interface Task {
  /** The words of the `goal` line. */
  readonly goal: string;
  /** The number of the `goal` line, from 1. */
  readonly line: number;
  readonly hints: readonly string[];
  /** Empty if there is none. */
  readonly solution: string;
  /** The code of a solution that replaces the nodes' program. Only the course's tasks have it. */
  readonly program?: string;
  /** Where the unedited run should stand when the reader begins the task, in virtual µs. */
  readonly startUs?: number;
  /** What is shown once the task is done, unless a rule has another for the run. May be empty. */
  readonly explanation: string;
  /** The notes that only the engine reads, such as `requires: crash` or `explanation if bug: …`. */
  readonly rules: readonly string[];
  /** The task's former names, each as `STEP TITLE/GOAL`. */
  readonly was: readonly string[];
}

/** A comment under a goal, such as `# hint: TEXT`. */
export interface Note {
  readonly kind: string;
  readonly text: string;
  readonly line: number;
}

/** The solution of a goal that the scenario reaches by itself. */
export const WATCH = "watch";

const GOAL = /^\s*goal\s+"((?:[^"\\]|\\.)*)"/;
const RULE = /^(?:challenge|requires|forbids|allows|at most |explanation if )/;
const OTHER_NOTES = new Set(["hint", "start", "solution", "also", "wrong", "was", "explanation"]);

const taskNoteIn = (line: string): Directive | undefined =>
  directivesIn(line).find(({ keyword }) => OTHER_NOTES.has(keyword) || RULE.test(keyword));

/** Each goal with the notes under it. */
export function notesIn(text: string): { goal: string; line: number; notes: Note[] }[] {
  const goals: ReturnType<typeof notesIn> = [];
  let notes: Note[] | undefined;
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const words = GOAL.exec(line)?.[1];
    if (words !== undefined) {
      notes = [];
      goals.push({ goal: words.replaceAll(/\\(["\\])/g, "$1"), line: index + 1, notes });
    } else if (!isCommentOrBlank(line)) notes = undefined;
    const note = taskNoteIn(line);
    if (note) notes?.push({ kind: note.keyword, text: note.text, line: index + 1 });
  }
  return goals;
}

export function tasksIn(source: string): Task[] {
  return notesIn(source).map(({ goal, line, notes }) => {
    const all = (wanted: string): string[] =>
      notes.filter(({ kind }) => kind === wanted).map(({ text }) => text);
    const startUs = timeOf(all("start").at(-1) ?? "");
    return {
      goal,
      line,
      ...(startUs === undefined ? {} : { startUs }),
      hints: all("hint"),
      solution: all("solution").at(-1) ?? "",
      explanation: all("explanation").at(-1) ?? "",
      rules: notes
        .filter(({ kind }) => RULE.test(kind))
        .map(({ kind, text }) => `${kind}: ${text}`),
      was: all("was"),
    };
  });
}

/** The stage of the Raft lab that judges a task's program, such as `raft-3`. */
export function labStageOf({ rules }: Task): string | undefined {
  return rules.map((rule) => /^challenge: (raft-\S+)$/.exec(rule)?.[1]).find(Boolean);
}

/** Whether a task is a design challenge, which the engine judges by playing it with several seeds. */
export function isChallenge(task: Task): boolean {
  return task.rules.some((rule) => rule.startsWith("challenge:")) && !labStageOf(task);
}

/** What the engine judges a run by: the scenario, with each task's rules and explanations under its
 * goal in place of any other notes. */
export function exerciseSource(exercise: {
  readonly text: string;
  readonly tasks: readonly Task[];
}): string {
  const lines = exercise.text.split("\n").flatMap((line, index) => {
    const task = exercise.tasks.find((known) => known.line === index + 1);
    if (task === undefined) return isTaskNote(line) ? [] : [line];
    const { rules, explanation, solution } = task;
    const notes = [
      ...rules,
      ...(explanation === "" ? [] : [`explanation: ${explanation}`]),
      ...(solution === WATCH ? [`solution: ${WATCH}`] : []),
    ];
    return [withoutTaskNote(line), ...notes.map((note) => `# ${note}`)];
  });
  return lines.join("\n");
}

/** Whether a line is nothing but a task's note. */
export function isTaskNote(line: string): boolean {
  return isCommentOrBlank(line) && taskNoteIn(line) !== undefined;
}

/** Whether a line defines one of the scenario's buttons, which may be the answer to a task. */
export function isButtonNote(line: string): boolean {
  return /^["“]/.test(noteIn(line, "button") ?? "");
}

/** A line without the note that follows its goal. */
export function withoutTaskNote(line: string): string {
  return GOAL.test(line) ? line.slice(0, taskNoteIn(line)?.start).trimEnd() : line;
}

/** The mark of a run that "Run the solution" has made. It is a comment in the scenario, so that it
 * lasts through undo, a reload and a link. */
const GIVEN = "# The given solution of: ";

export function asGivenSolution(scenario: string, goal: string): string {
  return `${GIVEN}${goal}\n${scenario}`;
}

/** The goal whose given solution this scenario began as, if any. */
export function givenSolutionIn(scenario: string): string | undefined {
  const line = scenario.split(/\r?\n/).find((known) => known.startsWith(GIVEN));
  return line?.slice(GIVEN.length);
}

export function solutionLines(solution: string): string[] {
  return solution === WATCH ? [] : solution.split(";").map((line) => line.trim());
}

export function withSolution(text: string, solution: string): string {
  let lines = text.trimEnd().split(/\r?\n/);
  for (const edit of solutionLines(solution)) {
    const removed = /^remove (.+)/.exec(edit)?.[1];
    if (removed !== undefined) {
      lines = lines.filter((line) => !`${line.trim()} `.startsWith(`${removed} `));
      continue;
    }
    const setting = settingOf(edit);
    const place = setting ? lines.findIndex((line) => settingOf(line) === setting) : -1;
    lines = place < 0 ? [...lines, edit] : lines.with(place, edit);
  }
  return `${lines.join("\n")}\n`;
}

const SETTINGS = [
  /^(?:scenario|protocol|nodes|seed|chaos|disk|timing|failures|end)(?= |$)/,
  /^(?:latency|loss|duplicate|reorder|bandwidth|order)(?: \S+->\S+)?(?= )/,
  // A node, or a design's part or call, comes before the setting's name.
  /^set \S+ [a-z]\S*(?= [^#/])/,
  /^set \S+/,
  /^(?:client|log|part|table) \S+/,
  /^(?:request|on) \S+ [^\s:]+(?: failure)?/,
];

/** The words that name a setting which a scenario can have only once, such as `set n3 pre-vote`. */
export function settingOf(line: string): string | undefined {
  const words = line.trim().replaceAll(/\s+/g, " ");
  return SETTINGS.map((setting) => setting.exec(words)?.[0]).find(Boolean);
}
