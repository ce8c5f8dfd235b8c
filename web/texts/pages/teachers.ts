// The texts of the teachers' page.

import { counted } from "../en/counts.js";

export const forTeachers = "For teachers: a semester plan and assignments";
export const classResultsHeading = "Check a class's results";
export const teachersOverview =
  "Hand out a week of the semester plan or any lessons of your choice as a link, and check the results here. Nobody needs an account.";
export const resultsOf = (assignment: string) => `Results of “${assignment}”`;
export const teachersIntroduction =
  "Ask your learners to choose “Export progress to hand in” on their assignment's page, and add their files here. This page replays every task that a file claims, and judges it by the course's own rules. The files never leave your browser.";
export const whatAReplayProves =
  "A replay proves that an answer solves its task. It cannot prove who found the answer: a file can be copied or edited, and a solution that was typed in counts as verified. The table is gone once you reload this page, so save it as CSV.";
export const chooseFiles = "Choose files";
export const orDropFiles = "You can also drop them anywhere on this page.";
export const tableIsFull = (file: string, most: number) =>
  `The table holds at most ${most} learners, so “${file}” and the files after it were not added.`;

export const replayProgress = (done: number, all: number) => `Replaying: ${done} of ${all} tasks`;
export const replaysDone = (tasks: number) => `Replayed ${counted(tasks, "task", "tasks")}`;

export const resultsTable = "Results";
export const chapterShown = "Chapter or assignment";
export const allChapters = "All chapters";
export const wholeCourse = "Whole course";
export const wholeChapter = "Whole chapter";
export const wholeAssignment = "Whole assignment";
export const learnerColumn = "Learner";
export const tableLegend =
  "A cell counts passed tasks, including those marked E. Choose one for details.";
export const passedOf = (passed: number, all: number) => `${passed} of ${all} passed`;
export const fileOfVersion = (version: number) => `Version ${version} file`;
export const cellLabel = (learner: string, column: string, result: string) =>
  `${learner}, ${column}: ${result}`;
export const statusNames = {
  verified: "Verified",
  earlier: "Passed by earlier rules",
  solution: "Ran the solution",
  failed: "Failed on replay",
  wrong: "Wrong answer",
  unanswered: "Question not answered",
  unproven: "Claimed without proof",
  waiting: "Waiting for its replay",
};

export const taskWasNotChecked = (why: string) =>
  `An earlier release did not check that the task was done: ${why.replace(/\.$/, "")}.`;
export const questionWasNotGraded =
  "The proof has no answer to the task's question, which an earlier release did not grade.";
export const watchingWasScored = "The task only takes watching, which an earlier release scored.";
export const taskWasReplaced = (goal: string) =>
  `The proof is for the task that an earlier release had here: “${goal}”`;

export const exportedAt = (time: string) => `· exported ${time}`;
export const removeLearner = "Remove from the table";
export const unknownTasks = (tasks: number) =>
  `The file also claims ${counted(tasks, "task", "tasks")} that this course does not have.`;
export const lessonsNotBegun = (lessons: number) =>
  `No task is claimed in ${counted(lessons, "lesson", "lessons")}.`;
export const learnersLessonsDone = (done: number, all: number) =>
  `The learner's own page shows ${done} of ${counted(all, "lesson", "lessons")} as done.`;
export const learnersProgram = "The learner's program";
export const openTheRun = "Open the run";

export const csvByLesson = "CSV by lesson";
export const csvByTask = "CSV by task";
export const csvColumns = ["Learner", "File", "Chapter", "Lesson"];
export const csvTasks = "Tasks";
export const csvCaveats = "Caveats";
export const csvFileVersion = "File version";
export const csvLessonDone = "Lesson done";
export const csvYes = "Yes";
export const csvOnARoute = "On a route";
export const csvNo = "No";
export const hasCaveats = "Has caveats";
export const csvTaskColumns = ["Step", "Task", "Result", "Reason", "Changes"];
export const removedLine = (line: string) => `removed: ${line}`;
export const csvOfPredictions = "CSV of predictions";
export const csvPredictionColumns = ["Question", "Answer", "Result"];
export const csvRight = "Right";
export const csvWrong = "Wrong";
export const csvUnanswered = "Not answered";

export const predictionsHeading = "What the class predicted";
export const predictionsExplained =
  "These are first answers, given before the explanation. The most often missed come first.";
export const predictedRight = (right: number, all: number) => `${right} of ${all} right`;

export const planHeading = "A semester plan";
export const planExplained =
  "Each week's title is the link to hand out. Choose Assign to copy that link, change its lessons or score it.";
export const weekCalled = (number: number, title: string) => `Week ${number}: ${title}`;
export const assign = "Assign";
export const assignCalled = (week: string) => `Assign ${week}`;
export const assignmentHeading = "Make an assignment";
export const assignmentTitle = "Title";
export const tickLessons = "Tick lessons below, in the order in which learners should take them.";
export const chosenCount = (lessons: number) => `${lessons} chosen`;
export const linkForLearners = "Link for learners";
export const copyAssignment = "Copy the link";
export const assignmentCopied = "The link is copied.";
export const copyByHand = "This browser did not allow copying. Select the link, and copy it.";
export const scoreIt = "Score this assignment";

export const noProgressFiles = (folder: string) =>
  `“${folder}” has no usable progress files. Learners make them with “Export progress” on the course page.`;
export const fileSkipped = (file: string, why: string) => `“${file}” is skipped, because ${why}.`;
export const isHidden = "it is hidden";
export const isNoFile = "it is neither a file nor a folder";
export const isReadAlready = "it leads to a folder that is read under another name";
export const isEmptyFolder = "it is an empty folder";
export const cannotWrite = (cause: string) => `cannot write to standard output: ${cause}`;
export const startedByCommand = "Start this script with `happens-before grade FOLDER`.";
