// The texts of the teachers' page.

import { counted } from "../en/counts.js";

export const forTeachers = "For teachers: check a class's results";
export const classResultsHeading = "Check a class's results";
export const teachersIntroduction =
  "Ask your learners to choose “Export progress” on the course page, and add their files here. This page replays every task that a file claims, and judges it by the course's own rules. The files never leave your browser.";
export const whatAReplayProves =
  "A replay proves that an answer solves its task. It cannot prove who found the answer: a file can be copied or edited, and a solution that was typed in counts as verified. The table is gone once you reload this page, so save it as CSV.";
export const chooseFiles = "Choose files";
export const orDropFiles = "You can also drop them anywhere on this page.";
export const tableIsFull = (file: string, most: number) =>
  `The table holds at most ${most} learners, so “${file}” and the files after it were not added.`;

export const replayProgress = (done: number, all: number) => `Replaying: ${done} of ${all} tasks`;
export const replaysDone = (tasks: number) => `Replayed ${counted(tasks, "task", "tasks")}`;

export const resultsTable = "Results";
export const chapterShown = "Chapter";
export const allChapters = "All chapters";
export const wholeCourse = "Whole course";
export const wholeChapter = "Whole chapter";
export const learnerColumn = "Learner";
export const tableLegend = "A cell counts verified tasks. Choose one for details.";
export const verifiedOf = (verified: number, all: number) => `${verified} of ${all} verified`;
export const cellLabel = (learner: string, column: string, result: string) =>
  `${learner}, ${column}: ${result}`;
export const statusNames = {
  verified: "Verified",
  solution: "Ran the solution",
  failed: "Failed on replay",
  unproven: "Claimed without proof",
  waiting: "Waiting for its replay",
};

export const exportedAt = (time: string) => `· exported ${time}`;
export const removeLearner = "Remove from the table";
export const unknownTasks = (tasks: number) =>
  `The file also claims ${counted(tasks, "task", "tasks")} that this course does not have.`;
export const lessonsNotBegun = (lessons: number) =>
  `No task is claimed in ${counted(lessons, "lesson", "lessons")}.`;
export const learnersProgram = "The learner's program";
export const openTheRun = "Open the run";

export const csvByLesson = "CSV by lesson";
export const csvByTask = "CSV by task";
export const csvColumns = ["Learner", "File", "Chapter", "Lesson"];
export const csvTasks = "Tasks";
export const csvTaskColumns = ["Step", "Task", "Result", "Reason", "Changes"];
export const removedLine = (line: string) => `removed: ${line}`;
