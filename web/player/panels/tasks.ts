// Reads the hints and solutions under a scenario's goals, and applies a solution. The format is in
// docs/lessons.md; `cli/src/solutions.rs` tests solutions by the same rules.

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
}

/** The solution of a goal that the scenario reaches by itself. */
export const WATCH = "watch";

const GOAL = /^\s*goal\s+"((?:[^"\\]|\\.)*)"(.*)$/;
const NOTE = /(?:#|\/\/)\s*(hint|solution):(.*)$/;
const COMMENT_OR_BLANK = /^\s*(?:#|\/\/|$)/;

export function tasksIn(text: string): Task[] {
  const tasks: Task[] = [];
  let task: { goal: string; line: number; hints: string[]; solution: string } | undefined;
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const [, words, rest = line] = GOAL.exec(line) ?? [];
    if (words !== undefined) {
      task = {
        goal: words.replaceAll(/\\(["\\])/g, "$1"),
        line: index + 1,
        hints: [],
        solution: "",
      };
      tasks.push(task);
    } else if (!COMMENT_OR_BLANK.test(line)) task = undefined;
    const [, kind, note = ""] = NOTE.exec(rest) ?? [];
    if (kind === "hint") task?.hints.push(note.trim());
    if (kind === "solution" && task) task.solution = note.trim();
  }
  return tasks;
}

/** Whether a line is nothing but a hint or a solution. */
export function isTaskNote(line: string): boolean {
  return COMMENT_OR_BLANK.test(line) && NOTE.test(line);
}

/** Whether a line defines one of the scenario's buttons, which may be the answer to a task. */
export function isButtonNote(line: string): boolean {
  return /^\s*(?:#|\/\/)\s*button:\s*["“]/.test(line);
}

/** A line without the hint or solution that follows its goal. */
export function withoutTaskNote(line: string): string {
  const rest = GOAL.exec(line)?.[2];
  return rest ? line.slice(0, -rest.length) + rest.replace(NOTE, "").trimEnd() : line;
}

/** Whether a line is a goal that is reached by violating a check. */
export function asksForViolation(line: string): boolean {
  return /^\s*violated\b/.test(GOAL.exec(line)?.[2] ?? "");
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
  /^(?:latency|loss|duplicate|reorder|bandwidth|order)(?: \w+->\w+)?(?= )/,
  /^set (?:[a-z]\d+ )?\S+/,
  /^(?:client|log) \S+/,
];

/** The words that name a setting which a scenario can have only once, such as `set n3 pre-vote`. */
function settingOf(line: string): string | undefined {
  const words = line.trim().replaceAll(/\s+/g, " ");
  return SETTINGS.map((setting) => setting.exec(words)?.[0]).find(Boolean);
}
