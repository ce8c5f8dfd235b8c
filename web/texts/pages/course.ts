// The texts of the course's page and of the lessons' panel.

import { counted } from "../en/counts.js";

export const courseHeading = "Course";
export const courseIntroduction =
  "Each lesson explains one idea, asks you for a prediction, and then hands you a running system to break. Each chapter ends with a challenge. You need no background beyond programming.";
export const lessonsDone = (done: number, all: number) => `${done} of ${all} done`;
export const courseProgress = "Progress in the course";
export const courseOutline = "Course outline";
export const startWith = (title: string) => `Start: ${title}`;
export const continueWith = (title: string) => `Continue: ${title}`;
export const courseComplete = "You have completed the whole course.";
export const progressIsLocal = "Progress stays in this browser.";
export const resetProgress = "Reset progress";
export const resetQuestion = "Forget all your answers and completed tasks?";
export const confirmReset = "Yes, reset";
export const cancelReset = "Cancel";
export const minutesShort = (minutes: number) => `${minutes} min`;
export const isDone = "done";

export const lessonTab = "Lesson";
export const challengeTab = "Challenge";
export const lessonPlace = (number: number, all: number) => `Lesson ${number} of ${all}`;
export const challengePlace = (chapter: number) => `Challenge of chapter ${chapter}`;
export const lessonLength = (minutes: number) => counted(minutes, "minute", "minutes");
export const predict = "Predict";
export const predictionRight = "That's right.";
export const predictionWrong = "Not quite.";
export const rightAnswer = "the right answer";
export const yourAnswer = "your answer";
export const nextStep = (title: string) => `Next step: ${title}`;
export const nextStepShort = "Next step";
export const nextLesson = (title: string) => `Next: ${title}`;
export const nextLessonShort = "Next lesson";
export const continueReading = "Continue";
export const goBack = "Back";
export const backTo = (title: string) => `Back: ${title}`;
export const skip = "Skip";
export const chooseAnAnswer = "Choose an answer";
export const playTheRun = "Play the run";
export const playAgain = "Play it again";
export const pauseTheRun = "Pause the run";
export const openTheCode = "Open the code";
export const showTheLesson = "Show the lesson";
export const readAll = (label: string, place: number, all: number) =>
  `${label} ${place}/${all}: show all of the text`;
export const showMoment = (time: string) => `Show the run at ${time}`;
export const rewound = "The run is back at its start, so that you can act in time.";
export const rewoundWithChanges = "The run is back at its start, and still has your changes.";
export const pausedForTask = (time: string) =>
  `The run is paused at ${time}, where this task begins.`;
export const rewoundTo = (time: string) => `The run is back at ${time}, where you last acted.`;
export const endedWithoutGoal = "This run has ended without reaching the goal.";
export const endedMindTheMoment =
  "This run has ended without reaching the goal. The moment of an action may matter, so try acting earlier or later.";
export const getAHint = "Get a hint";
export const getNextHint = "Get the next hint";
export const pausedAfterChange = "The run is paused. Nothing more happens until you play it.";
export const seeWhatHappens = "See what happens";
export const endedUnchanged = "The run has ended. Play it again, and change it on the way.";
export const runDiffers = "You have changed the run, so this passage may not match the picture.";
export const showOriginalRun = "Show the original";
export const ownCodeRuns = "Your own code is running, so this passage may not match the picture.";
export const showStarterRun = "Show the starter code's run";
export const ownRunIsKept = "This is the original run. Your changes are kept.";
export const backToOwnRun = "Back to my run";
export const startOver = "Start over";
export const restoreMyCode = "Restore my code";
export const lessonComplete = "Lesson complete";
export const challengeComplete = "Challenge complete";
export const completeNote = (done: number, all: number) =>
  `You have finished ${done} of the course's ${all} lessons and challenges.`;
export const sources = "Sources";
export const courseOverview = "Course overview";
export const openInGlossary = "Open in the glossary";
export const closeDefinition = "Close the definition";
