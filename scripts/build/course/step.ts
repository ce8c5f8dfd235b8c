// Reads one step of a lesson: its passages, and its scenario as the player gets it, with the included
// files and the starter code, and with the tasks apart from the text.
//
// A step opens paused at its first passage's moment. A task with choices stays at the last passage's
// moment, and any other rewinds the run, unless it has `# start:`. A step with only a figure plays up to
// its first passage, or else to its first task's `# start:`. If any task takes more than watching, the
// scenario's buttons are dropped, because their lines may spell out the solution.

import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import { controlOf, hintParts, timeOf } from "../../../web/player/scenario/hints.js";
import {
  isButtonNote,
  isTaskNote,
  notesIn,
  tasksIn,
  WATCH,
  withoutTaskNote,
} from "../../../web/player/scenario/tasks.js";
import type { Passage, Step } from "../../../web/site/course/model.js";
import { isAnswerNote, withAnswers } from "./answers.js";
import { programLines, solutionFileOf, starterFileOf } from "./programs.mjs";
import type { Prose } from "./prose.js";
import { withRoles } from "./roles.js";
import { sectionsOf } from "./source.js";
import type { Block, Section, Source } from "./source.js";
import { isAboutPicture, isCommentOrBlank } from "../../../web/shared/scenario-source.js";
import { findLine, keywordIn } from "../../../web/shared/scenario-line.js";

const INCLUDE = /^\s*<!--\s*@include:\s*(.*?)\s*-->\s*$/;
const CHALLENGE_HINTS = 2;
const CONTROLS = "set, bug, setting, part, menu, tell, partition, request, at, tab or compare";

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

const endOf = (scenario: string): string | undefined => findLine(scenario, "end")?.time?.text;

/** A step's blocks, in the order in which they are written. */
export interface StepParts {
  readonly title: string;
  readonly line: number;
  readonly passages: readonly Block[];
  readonly predict: Section | undefined;
  readonly fence: Block | undefined;
  readonly closing: readonly Block[];
}

export function partsOf({ title, line, blocks }: Section, source: Source): StepParts {
  const fences = blocks.filter(isScenario);
  if (fences.length !== 1)
    source.report(line, `a step needs one happens-before block, but this has ${fences.length}.`);
  const [fence] = fences;
  const place = fence ? blocks.indexOf(fence) : blocks.length;
  const { before, sections } = sectionsOf(blocks.slice(0, place), "h3");
  const predict = sections.find((section) => section.title === "Predict");
  const closing = blocks.slice(place + 1);
  for (const block of blocks) {
    if (block.tag === "h3" && block.line !== predict?.line)
      source.report(block.line, 'a step has no heading but "### Predict", before its scenario.');
    if (block.moment !== undefined && !before.includes(block))
      source.report(block.line, "only a passage before the prediction and scenario has a moment.");
  }
  return { title, line, passages: before, predict, fence, closing };
}

export function stepOf(parts: StepParts, context: StepContext): Step {
  const { title, line } = parts;
  const { lines, scenarios } = expand(parts.fence, context);
  const written = lines.map(({ text }) => text).join("\n");
  const originOf = (number: number): number => lines[number - 1]?.origin ?? line;
  const isPlayed = parts.predict?.blocks[0]?.isPlayed ?? false;
  checkTasks(written, originOf, context, isPlayed);
  const report = (number: number, problem: string): void =>
    context.source.report(originOf(number), problem);
  const tasks = tasksIn(written).map((task) => {
    const file = solutionFileOf(task.solution);
    if (file === undefined) return withAnswers(task, written, report);
    return { ...task, program: readProgram(file, originOf(task.line), context) };
  });
  const [first] = tasks;
  if (isPlayed && (first?.solution !== WATCH || first.explanation !== "" || "question" in first)) {
    const wanted = 'a task with "# solution: watch", and without a question or an explanation';
    context.source.report(line, `a prediction is played by its step's first task: add ${wanted}.`);
  }
  // A button's line often spells out the solution, and the reader would see it in the editor.
  const hasWork = tasks.some(({ solution }) => solution !== WATCH);
  const isSpoiler = (text: string): boolean =>
    isTaskNote(text) || isAnswerNote(text) || (hasWork && isButtonNote(text));
  const kept = lines.flatMap(({ text }) => (isSpoiler(text) ? [] : withoutTaskNote(text)));
  if (!kept.some((text) => keywordIn(text) === "scenario"))
    kept.unshift(`scenario ${JSON.stringify(title)}`);
  const prose = readFileSync(context.source.path, "utf8");
  const text = `${withRoles(kept, prose).join("\n").trim()}\n`;
  const numbers = tasksIn(text).map((task) => task.line);
  const end = endOf(text);
  return {
    title,
    passages: parts.passages.map((block) => passageOf(block, end, context)),
    text,
    scenarios,
    tasks: tasks.map((task, place) => ({ ...task, line: numbers[place] ?? 0 })),
    closing: context.prose.render(parts.closing),
    ...((parts.passages[0] ?? parts.fence)?.isFigureOnly ? { isFigureOnly: true } : {}),
  };
}

function passageOf(block: Block, end: string | undefined, context: StepContext): Passage {
  const { moment, line } = block;
  const timeUs = timeOf(moment ?? "0");
  const report = (problem: string): void => context.source.report(line, problem);
  if (moment === undefined)
    report('this passage has no moment. Put a comment such as "<!-- at 250ms -->" above it.');
  if (timeUs === undefined) report(`the moment "${moment}" is not a time such as 250ms or 1.5s.`);
  else if (timeUs > (timeOf(end ?? "") ?? Infinity))
    report(`this passage's moment, ${moment}, is after the run's end at ${end}.`);
  return { html: context.prose.render([block]).join(""), timeUs: timeUs ?? 0 };
}

function checkTasks(
  written: string,
  originOf: (line: number) => number,
  { source, isChallenge }: StepContext,
  playsPrediction: boolean,
): void {
  const goals = notesIn(written);
  const end = endOf(written);
  for (const [place, { goal, line, notes }] of goals.entries()) {
    const report = (problem: string, at = line): void =>
      source.report(originOf(at), `the task "${goal}" ${problem}`);
    const all = (wanted: string) => notes.filter(({ kind }) => kind === wanted);
    const solution = all("solution").at(-1)?.text ?? "";
    if (solution === "") report('has no solution. Add a "# solution:" comment under its goal.');
    else if (solution !== WATCH && all("wrong").length === 0)
      report('has no wrong answer. Add a "# wrong:" comment with one that must not count.');
    const [explanation, second] = all("explanation");
    if (!explanation?.text && !(playsPrediction && place === 0))
      report('has no explanation. Add an "# explanation:" comment under its goal.');
    if (second) report('has a second "# explanation:". Join the two.', second.line);
    if (isChallenge && all("hint").length < CHALLENGE_HINTS)
      report(`needs at least ${CHALLENGE_HINTS} hints, because it is part of a challenge.`);
    if (goals.findIndex((other) => other.goal === goal) < place) report("is in this step twice.");
    for (const start of all("start")) {
      const startUs = timeOf(start.text);
      if (startUs === undefined)
        report(`starts at "${start.text}", which is not a time such as 250ms or 1.5s.`, start.line);
      else if (startUs >= (timeOf(end ?? "") ?? Infinity))
        report(`starts at ${start.text}, but the run ends at ${end}.`, start.line);
    }
    for (const hint of all("hint"))
      for (const { target } of hintParts(hint.text))
        if (target !== undefined && controlOf(target) === undefined)
          report(`links to "${target}", which is not a control (${CONTROLS}).`, hint.line);
  }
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
    const start = content.findIndex((own) => !isCommentOrBlank(own));
    // The file's header is dropped, except for comments about the picture.
    const notes = content.slice(0, start).filter(isAboutPicture);
    // So is its title, which may give an answer away.
    const body = content.slice(start).filter((own) => keywordIn(own) !== "scenario");
    lines.push(...[...body, ...notes].map((own) => ({ text: own, origin })));
  }
  return { lines, scenarios };
}
