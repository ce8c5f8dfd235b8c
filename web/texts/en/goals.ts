// The texts of goals, hints, predictions and guides.

export const goals = "Goals";
export const yourGoal = "Your goal";
export const yourGoals = "Your goals";
export const goalsReached = (reached: number, all: number) => `${reached} of ${all} reached`;
export const reachedBefore = "reached in an earlier run";
export const reachedAt = (time: string) => `reached at ${time}`;
export const goalReached = (goal: string) => `Goal reached: ${goal}`;
export const guessedRight = (guess: string) => `You predicted “${guess}”, which is right.`;
export const guessedWrong = (guess: string, truth: string) =>
  `You predicted “${guess}”, but the answer is “${truth}”.`;
export const yourGuessFirst = "Make a prediction";
export const playOn = "Continue";
export const goalDone = "done";
export const goalOpen = "not done yet";
export const showAHint = "Show a hint";
export const showAnotherHint = "Show another hint";
export const showTheSolution = "Show the solution";
export const runTheSolution = "Run the solution";
export const hintNumber = (number: number) => `Hint ${number}:`;
export const solutionHeading = "Solution:";
export const solutionIsToWatch = "Play the scenario as it is, and watch.";
export const solutionIsTheseLines = "Make these changes to the original scenario.";
export const solutionIsThisProgram = "This program passes. Running it does not delete your code.";
export const solutionIsInCodeTab = "The solution is now in the Code tab.";
export const solutionRuns = "The solution is playing from the start.";
export const solutionFails = (reason: string) => `The solution cannot be played here: ${reason}`;
export const wonBadge = "Goal reached";
export const allGoalsReached = "All goals reached";
export const allGoalsReachedNote = "Well done. You can keep experimenting, or share your solution.";
export const nextShort = "Next";
export const nextNamed = (title: string) => `Next: ${title}`;
export const previousShort = "Back";
export const showTheGoals = (count: number) =>
  count === 1 ? "Show the goal" : `Show the ${count} goals`;
