// The texts for a shared answer, and for the replay that judges it.

import { counted } from "../en/counts.js";

export const answerTab = "Answer";
export const sharedAnswer = "A shared answer";
export const answerSummary = (done: number, all: number) =>
  `This answer solves ${done} of ${counted(all, "task", "tasks")}.`;
export const madeWithSolution = (goal: string) =>
  `It comes from pressing “Run the solution” for the task “${goal}”`;
export const judgedByCourse =
  "The answer is judged against this site's own lesson, and does not count towards your progress.";
export const judgedByLink =
  "The answer is judged against the original in the link. Check that this is the task that you set.";
export const editedSinceOpened =
  "The run on stage has been changed since it opened. This panel still describes the shared answer.";
export const backToTheAnswer = "Back to the shared answer";
export const originalTask = "The original task";
export const tryTheTask = "Try the task yourself";
export const unknownStep = (step: string) =>
  `This link answers the step “${step}”, which this course does not have. It cannot be judged.`;

export const changesHeading = "Changes from the original";
export const nothingChanged = "Nothing was changed.";
export const lineAdded = "Added:";
export const lineRemoved = "Removed:";
export const moreChanges = (changes: number) =>
  `and ${counted(changes, "more change", "more changes")}`;

export const tasksHeading = "Tasks";
export const solvedAt = (time: string) => `Solved at ${time}`;
export const notSolved = "Not solved.";
export const notDone = "Not done";
export const goalNotReached = "The run does not reach the goal.";
export const answeredWrongly = (given: string, right: string) =>
  given === ""
    ? "The run reaches the goal, but the task's question was not answered."
    : `The run reaches the goal, but the question was answered “${given}” instead of “${right}”.`;
export const replayingAnswer = "Replaying the answer…";
export const answerIsInvalid = (cause: string) => `The scenario cannot be played: ${cause}`;
export const replayTooLong = (seconds: number) =>
  `The replay was stopped after ${seconds} seconds. Open the run to judge it yourself.`;
export const cannotReplay = "The simulator could not be loaded, so the replay has stopped.";
export const replayAgain = "Try again";
export const failsWithSeed = (seed: string, reason: string) =>
  `Seed ${seed} does not pass: ${reason}`;
export const passesEverySeed = "The program passes with every seed.";
