// `happens-before grade`: replays a folder of progress files with the code of the teachers' page, so that
// both write the same CSV. It runs under Node. The native command reads the options, and starts it as
// `node grade.mjs FOLDER TABLE [ASSIGNMENT]`.

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { isMainThread } from "node:worker_threads";
import { Replayer } from "../site/answers/replayer.js";
import { Itinerary } from "../site/course/itinerary.js";
import { lessonsOf } from "../site/course/library.js";
import { loadCourse } from "../site/course/load.js";
import type { Course, Lesson } from "../site/course/model.js";
import { BadFile, readProgressFile } from "../site/course/progress-file.js";
import { routeOf } from "../site/routes.js";
import { lessonsCsv, narrowed, predictionsCsv, tasksCsv } from "../site/teachers/csv.js";
import { Gradebook } from "../site/teachers/gradebook.js";
import * as texts from "../texts/pages.js";
import { serveReplays, startThread } from "./thread.js";

const TABLES = new Map([
  ["lesson", lessonsCsv],
  ["task", tasksCsv],
  ["prediction", predictionsCsv],
]);
/** The command's exit code for input that it cannot use. */
const UNUSABLE = 3;

function complain(problem: string): void {
  console.error(`error: ${problem.replaceAll(/\p{Cc}/gu, " ")}`);
  process.exitCode = UNUSABLE;
}

/** The lessons of a route's name, or of a link to a route or an assignment. */
function lessonsAssigned(course: Course, wanted: string): readonly Lesson[] {
  const route = routeOf(wanted.includes("#") ? wanted.slice(wanted.indexOf("#")) : "");
  const name = route.kind === "page" ? route.detail : wanted;
  const { lessons = [], missing = [] } = Itinerary.called(course, name) ?? {};
  if (missing.length > 0) throw new BadFile(texts.lessonsMissing(missing));
  if (lessons.length === 0) throw new BadFile(texts.noSuchRoute(wanted));
  return lessons;
}

const causeOf = (error: unknown): string => (error instanceof Error ? error.message : "");

/** A file that cannot be used is reported, and the others are still graded. */
async function addFolder(gradebook: Gradebook, folder: string): Promise<void> {
  const names = readdirSync(folder).filter((name) => /^[^.].*\.json$/is.test(name));
  if (names.length === 0) throw new BadFile(texts.noProgressFiles(folder));
  for (const name of names.toSorted()) {
    const path = join(folder, name);
    try {
      if (!statSync(path).isFile()) throw new BadFile(texts.badFile(name, texts.fileUnreadable));
      gradebook.add(name, await readProgressFile(new File([readFileSync(path)], name)));
    } catch (error: unknown) {
      complain(error instanceof BadFile ? error.message : texts.badFile(name, causeOf(error)));
    }
  }
}

async function grade(folder = "", table = "", assignment?: string): Promise<void> {
  const csvOf = TABLES.get(table);
  if (csvOf === undefined) throw new BadFile(texts.startedByCommand);
  const course = await loadCourse();
  const lessons =
    assignment === undefined ? lessonsOf(course) : lessonsAssigned(course, assignment);
  const gradebook = new Gradebook(lessons);
  await addFolder(gradebook, folder);
  if (gradebook.learners.length === 0) return;
  const replayer = new Replayer(startThread);
  try {
    if (csvOf !== predictionsCsv) while (await gradebook.gradeNext((it) => replayer.replay(it)));
  } finally {
    replayer.dismiss();
  }
  process.stdout.write(csvOf(gradebook.learners, narrowed(course.chapters, lessons)));
}

if (isMainThread) {
  // A reader such as `head` may stop early.
  process.stdout.on("error", () => process.exit());
  await grade(...process.argv.slice(2)).catch((error: unknown) => complain(causeOf(error)));
} else serveReplays();
