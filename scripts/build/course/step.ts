// Turns a lesson's scenario block into what the player gets: the included files without their
// headers, the starter code, and the tasks apart from the text.

import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import {
  isButtonNote,
  isTaskNote,
  tasksIn,
  WATCH,
  withoutTaskNote,
} from "../../../web/player/panels/tasks.js";
import type { Step } from "../../../web/site/course/model.js";
import { programLines, solutionFileOf, starterFileOf } from "./programs.mjs";
import type { Prose } from "./prose.js";
import type { Block, Section, Source } from "./source.js";

const INCLUDE = /^\s*<!--\s*@include:\s*(.*?)\s*-->\s*$/;
const CHALLENGE_HINTS = 2;

export interface StepContext {
  readonly source: Source;
  readonly prose: Prose;
  readonly isChallenge: boolean;
  /** Receives the path of each included file. */
  readonly included: Set<string>;
}

/** A line of the scenario, and the line of the lesson that holds or includes it. */
interface Line {
  readonly text: string;
  readonly origin: number;
}

const isScenario = ({ tokens: [first] }: Block): boolean =>
  first?.type === "fence" && /^happens-before\b/.test(first.info);

export function stepOf({ title, line, blocks }: Section, context: StepContext): Step {
  const { source, prose, isChallenge } = context;
  const fences = blocks.filter(isScenario);
  if (fences.length !== 1)
    source.report(line, `a step needs one happens-before block, but this has ${fences.length}.`);
  const { lines, scenarios } = expand(fences[0], context);
  const tasks = tasksIn(lines.map(({ text }) => text).join("\n")).map((task) => {
    const file = solutionFileOf(task.solution);
    if (file === undefined) return task;
    return { ...task, program: readProgram(file, lines[task.line - 1]?.origin ?? line, context) };
  });
  for (const [place, { goal, hints, solution, line: number }] of tasks.entries()) {
    const report = (problem: string): void =>
      source.report(lines[number - 1]?.origin ?? line, `the task "${goal}" ${problem}`);
    if (solution === "") report('has no solution. Add a "# solution:" comment under its goal.');
    if (isChallenge && hints.length < CHALLENGE_HINTS)
      report(`needs at least ${CHALLENGE_HINTS} hints, because it is part of a challenge.`);
    if (tasks.findIndex((task) => task.goal === goal) < place) report("is in this step twice.");
  }
  // A button's line often spells out the solution, and the reader would see it in the editor.
  const hasWork = tasks.some(({ solution }) => solution !== WATCH);
  const isSpoiler = (text: string): boolean => isTaskNote(text) || (hasWork && isButtonNote(text));
  const kept = lines.flatMap(({ text }) => (isSpoiler(text) ? [] : withoutTaskNote(text)));
  if (!kept.some((text) => /^\s*scenario\s/.test(text)))
    kept.unshift(`scenario ${JSON.stringify(title)}`);
  const text = `${kept.join("\n").trim()}\n`;
  const numbers = tasksIn(text).map((task) => task.line);
  return {
    title,
    introduction: prose.render(blocks.filter((block) => !isScenario(block))),
    text,
    scenarios,
    tasks: tasks.map((task, place) => ({ ...task, line: numbers[place] ?? 0 })),
  };
}

function readProgram(file: string, line: number, { source, included }: StepContext): string {
  const path = resolve(dirname(source.path), file);
  if (!path.endsWith(".js") || !existsSync(path)) {
    source.report(line, `cannot read the program ${file}: it must be a .js file that exists.`);
    return "";
  }
  included.add(path);
  return readFileSync(path, "utf8");
}

function expand(
  fence: Block | undefined,
  context: StepContext,
): { lines: Line[]; scenarios: string[] } {
  const { source, included } = context;
  const lines: Line[] = [];
  const scenarios: string[] = [];
  for (const [index, text] of (fence?.tokens[0]?.content ?? "").split("\n").entries()) {
    const origin = (fence?.line ?? 0) + index + 1;
    const file = INCLUDE.exec(text)?.[1];
    if (file === undefined) {
      const starter = starterFileOf(text);
      const texts = starter ? programLines(readProgram(starter, origin, context)) : [text];
      lines.push(...texts.map((own) => ({ text: own, origin })));
      continue;
    }
    const path = resolve(dirname(source.path), file);
    if (!path.endsWith(".hb") || !existsSync(path)) {
      source.report(origin, `cannot include ${file}: it must be a whole .hb file that exists.`);
      continue;
    }
    included.add(path);
    if (basename(dirname(path)) === "scenarios") scenarios.push(basename(path, ".hb"));
    const content = readFileSync(path, "utf8").trimEnd().split(/\r?\n/);
    const start = content.findIndex((own) => !/^\s*(?:#|$)/.test(own));
    // The file's header is dropped, except for comments about the picture.
    const notes = content
      .slice(0, start)
      .filter((own) => /^# (?:figure|name|button|compare):/.test(own));
    lines.push(...[...content.slice(start), ...notes].map((own) => ({ text: own, origin })));
  }
  return { lines, scenarios };
}
