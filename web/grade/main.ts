// `happens-before grade`: replays a folder of progress files with the code of the teachers' page, so that
// both write the same CSV. It runs under Node. The native command reads the options, and starts it as
// `node grade.mjs FOLDER TABLE [ASSIGNMENT]`.

import { openAsBlob } from "node:fs";
import { basename, join } from "node:path";
import { isMainThread } from "node:worker_threads";
import { Replayer } from "../site/answers/replayer.js";
import { Itinerary } from "../site/course/itinerary.js";
import { loadCourse } from "../site/course/load.js";
import type { Course } from "../site/course/model.js";
import { BadFile, readProgressFile, resemblesProgressFile } from "../site/course/progress-file.js";
import { routeOf } from "../site/common/routes.js";
import { lessonsCsv, predictionsCsv, tasksCsv } from "../site/teachers/csv.js";
import { Gradebook } from "../site/teachers/gradebook.js";
import * as texts from "../texts/pages.js";
import { handedIn } from "./folder.js";
import { serveReplays, startThread } from "./thread.js";

const TABLES = new Map([
  ["lesson", lessonsCsv],
  ["task", tasksCsv],
  ["prediction", predictionsCsv],
]);
/** The command's exit code for input that it cannot use. */
const UNUSABLE = 3;
const QUIET_S = 2;

function report(level: "error" | "warning", problem: string): void {
  console.error(`${level}: ${problem.replaceAll(/\p{Cc}/gu, " ")}`);
}

function complain(problem: string): void {
  report("error", problem);
  process.exitCode = UNUSABLE;
}

/** Replaces the last line of a terminal, once grading has taken a while. */
function showProgress(text: string): void {
  if (!process.stderr.isTTY || process.uptime() < QUIET_S) return;
  process.stderr.clearLine(0);
  process.stderr.write(`\r${text}`);
}

/** `wanted` is a route's name, or a link to a route or an assignment. */
function assigned(course: Course, wanted: string): Itinerary {
  const route = routeOf(wanted.includes("#") ? wanted.slice(wanted.indexOf("#")) : "");
  const name = route.kind === "page" ? route.detail : wanted;
  const itinerary = Itinerary.called(course, name);
  if (itinerary?.missing.length) throw new BadFile(texts.lessonsMissing(itinerary.missing));
  if (!itinerary?.lessons.length) throw new BadFile(texts.noSuchRoute(wanted));
  return itinerary;
}

const causeOf = (error: unknown): string => (error instanceof Error ? error.message : "");

/** A file that cannot be used is reported, and the others are still graded. */
async function addFolder(gradebook: Gradebook, folder: string): Promise<void> {
  for (const { name, skipped } of handedIn(folder)) {
    if (skipped !== undefined) {
      report("warning", texts.fileSkipped(name, skipped));
      continue;
    }
    // Learners hand in other files too, but one that cannot be read may hold their work.
    let mayBeProgress = true;
    try {
      const file = new File([await openAsBlob(join(folder, name))], name);
      mayBeProgress = /\.json\b/i.test(basename(name)) || (await resemblesProgressFile(file));
      gradebook.add(name, await readProgressFile(file));
    } catch (error: unknown) {
      const problem =
        error instanceof BadFile ? error.message : texts.badFile(name, causeOf(error));
      if (mayBeProgress) complain(problem);
      else report("warning", problem);
    }
  }
  if (gradebook.learners.length === 0) throw new BadFile(texts.noProgressFiles(folder));
}

async function grade(folder = "", table = "", assignment?: string): Promise<void> {
  const csvOf = TABLES.get(table);
  if (csvOf === undefined) throw new BadFile(texts.startedByCommand);
  const course = await loadCourse();
  const itinerary = assignment === undefined ? new Itinerary(course) : assigned(course, assignment);
  const gradebook = new Gradebook(itinerary.lessons);
  await addFolder(gradebook, folder);
  const replayer = new Replayer(startThread);
  try {
    if (csvOf !== predictionsCsv)
      while (await gradebook.gradeNext((it) => replayer.replay(it))) {
        const { done, all } = gradebook.replays;
        showProgress(texts.replayProgress(done, all));
      }
  } finally {
    showProgress("");
    replayer.dismiss();
  }
  process.stdout.write(csvOf(gradebook.learners, itinerary));
}

if (isMainThread) {
  // A reader such as `head` may stop early, which changes nothing about the result.
  process.stderr.on("error", () => {});
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") complain(texts.cannotWrite(error.message));
  });
  await grade(...process.argv.slice(2)).catch((error: unknown) => complain(causeOf(error)));
} else serveReplays();
