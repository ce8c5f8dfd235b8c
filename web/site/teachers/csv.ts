// The gradebook as CSV, with a row for each learner and lesson, task or prediction.

import { stringify } from "csv-stringify/browser/esm/sync";
import * as texts from "../../texts/pages.js";
import type { Replayed } from "../answers/replay.js";
import type { Itinerary } from "../course/itinerary.js";
import { plainText } from "../course/model.js";
import type { Lesson } from "../course/model.js";
import { caveatsOf, gradedTasks, tallyOf } from "./gradebook.js";
import type { Learner } from "./gradebook.js";

const FIRST_COUNTS = ["verified", "solution", "failed", "unproven"] as const;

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
  itinerary: Itinerary,
  endings: (learner: Learner, lesson: Lesson) => Row[],
): Row[] {
  return learners.flatMap((learner) =>
    itinerary.course.chapters.flatMap(({ number, lessons }) =>
      lessons.flatMap((lesson) => {
        if (!itinerary.lessons.includes(lesson)) return [];
        const start = [learner.name, learner.fileName.trim(), number, lesson.title];
        return endings(learner, lesson).map((ending) => start.concat(ending));
      }),
    ),
  );
}

function doneText({ record }: Learner, itinerary: Itinerary, lesson: Lesson): string {
  if (!record.isDoneIn(itinerary, lesson)) return texts.csvNo;
  return itinerary.route || record.isDone(lesson) ? texts.csvYes : texts.csvOnARoute;
}

export function lessonsCsv(learners: readonly Learner[], itinerary: Itinerary): string {
  const rows = rowsOf(learners, itinerary, (learner, lesson) => {
    const assigned = { itinerary, lessons: [lesson] };
    const tally = tallyOf(learner, assigned);
    return [
      [
        tally.all,
        ...FIRST_COUNTS.map((status) => tally[status]),
        caveatsOf(learner, assigned).join(" "),
        tally.earlier,
        learner.version,
        tally.wrong,
        tally.unanswered,
        doneText(learner, itinerary, lesson),
      ],
    ];
  });
  const { statusNames: names } = texts;
  const head = [
    ...texts.csvColumns,
    texts.csvTasks,
    ...FIRST_COUNTS.map((status) => names[status]),
    texts.csvCaveats,
    names.earlier,
    texts.csvFileVersion,
    names.wrong,
    names.unanswered,
    texts.csvLessonDone,
  ];
  return csvOf([head, ...rows]);
}

export function tasksCsv(learners: readonly Learner[], itinerary: Itinerary): string {
  const rows = rowsOf(learners, itinerary, (learner, lesson) =>
    gradedTasks(learner, { itinerary, lessons: [lesson] }).map(({ step, task }) => {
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

export function predictionsCsv(learners: readonly Learner[], itinerary: Itinerary): string {
  const rows = rowsOf(learners, itinerary, ({ record }, lesson) => {
    const { prediction = lesson.prediction, chosen } = record.predicted(lesson) ?? {};
    if (prediction === undefined) return [];
    const { question, options, answer } = prediction;
    const verdict = chosen === answer ? texts.csvRight : texts.csvWrong;
    const result = chosen === undefined ? texts.csvUnanswered : verdict;
    return [[plainText(question), options[chosen ?? -1] ?? "", result]];
  });
  return csvOf([[...texts.csvColumns, ...texts.csvPredictionColumns], ...rows]);
}

function changeText({ before, after }: Replayed["changes"][number]): string {
  if (before === "") return after;
  return after === "" ? texts.removedLine(before) : `${before} → ${after}`;
}
