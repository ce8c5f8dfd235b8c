// The gradebook as CSV, with a row for each learner and lesson, task or prediction.

import { stringify } from "csv-stringify/browser/esm/sync";
import * as texts from "../../texts/pages.js";
import type { Replayed } from "../answers/replay.js";
import { plainText } from "../course/model.js";
import type { Chapter, Lesson } from "../course/model.js";
import { caveatsOf, gradedTasks, tallyOf } from "./gradebook.js";
import type { Learner } from "./gradebook.js";

type Row = (string | number)[];

/** The BOM makes Excel read UTF-8. Quotes keep a cell whole where the separator is a semicolon. */
const csvOf = (rows: Row[]): string =>
  stringify(rows, {
    bom: true,
    escape_formulas: true,
    quoted_string: true,
    record_delimiter: "windows",
  });

function rowsOf(
  learners: readonly Learner[],
  chapters: readonly Chapter[],
  endings: (learner: Learner, lesson: Lesson) => Row[],
): Row[] {
  return learners.flatMap((learner) =>
    chapters.flatMap(({ number, lessons }) =>
      lessons.flatMap((lesson) => {
        const start = [learner.name, learner.fileName.trim(), number, lesson.title];
        return endings(learner, lesson).map((ending) => start.concat(ending));
      }),
    ),
  );
}

export function lessonsCsv(learners: readonly Learner[], chapters: readonly Chapter[]): string {
  const rows = rowsOf(learners, chapters, (learner, lesson) => {
    const { all, verified, solution, failed, unproven, earlier } = tallyOf(learner, [lesson]);
    const caveats = caveatsOf(learner, [lesson]).join(" ");
    return [[all, verified, solution, failed, unproven, caveats, earlier, learner.version]];
  });
  const { verified, solution, failed, unproven, earlier } = texts.statusNames;
  const results = [verified, solution, failed, unproven, texts.csvCaveats, earlier];
  return csvOf([[...texts.csvColumns, texts.csvTasks, ...results, texts.csvFileVersion], ...rows]);
}

export function tasksCsv(learners: readonly Learner[], chapters: readonly Chapter[]): string {
  const rows = rowsOf(learners, chapters, (learner, lesson) =>
    gradedTasks(learner, [lesson]).map(({ step, task }) => {
      const grade = learner.entries.get(task)?.grade;
      const { status, reason = [], caveats = [], changes = [] } = grade ?? {};
      const result = status ? texts.statusNames[status] : texts.notDone;
      const why = [reason, caveats].flat().join(" ");
      const changed = changes.map(changeText).join("; ");
      return [step.title, task.goal, result, why, changed, learner.version];
    }),
  );
  return csvOf([[...texts.csvColumns, ...texts.csvTaskColumns, texts.csvFileVersion], ...rows]);
}

export function predictionsCsv(learners: readonly Learner[], chapters: readonly Chapter[]): string {
  const rows = rowsOf(learners, chapters, ({ predictions }, lesson) => {
    const { prediction = lesson.prediction, chosen } = predictions.get(lesson) ?? {};
    if (prediction === undefined) return [];
    const { question, options, answer } = prediction;
    const verdict = chosen === answer ? texts.csvRight : texts.csvWrong;
    const result = chosen === undefined ? texts.csvUnanswered : verdict;
    return [[plainText(question), options[chosen ?? -1] ?? "", result]];
  });
  return csvOf([[...texts.csvColumns, ...texts.csvPredictionColumns], ...rows]);
}

/** The chapters with only these lessons, such as those of an assignment. */
export const narrowed = (chapters: readonly Chapter[], kept: readonly Lesson[]): Chapter[] =>
  chapters.map((chapter) => ({
    ...chapter,
    lessons: chapter.lessons.filter((lesson) => kept.includes(lesson)),
  }));

function changeText({ before, after }: Replayed["changes"][number]): string {
  if (before === "") return after;
  return after === "" ? texts.removedLine(before) : `${before} → ${after}`;
}
