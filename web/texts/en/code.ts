// The texts of the Code tab, in which users write their own node.

export const codeOfTheNode = "The node's JavaScript";
export const codeKeys =
  "Ctrl+Enter runs the code. Ctrl+F finds and replaces. Tab indents. To leave the editor, press Escape and then Tab.";
export const runProgram = "Run";
export const stopProgram = "Stop";
export const codeChanged = "The code has changed. Press Run or Ctrl+Enter to test it.";
export const codeRefused = (why: string) => `The code cannot be added to the scenario: ${why}`;
export const pressRun = "Press Run for a verdict, or play the run to watch it.";
export const workloadLabel = "Workload";
export const starterLoaded = (workload: string) => `Loaded the starter code for ${workload}.`;
export const libraryReference = "Library";
export const verdictOfTheRun = "Verdict";
export const noViolation = (summary: string) => `No check is violated: ${summary}.`;
export const everyCheckHolds = "Every check holds.";
export const testFails = "The test fails.";
export const noVerdict = "There is no verdict.";
export const goToCodeLine = (line: number) => `Go to line ${line}`;
export const calledFromLine = (line: number) => `called from line ${line}`;
export const findInCode = "Find";
export const showTheTask = "Show the task";
export const showThePicture = "Show the picture";
export const editorWidth = "Width of the editor";
export const showHowItHappened = "Show how it happened";
export const availabilityLabel = "Availability";
export const availabilityOf = (percent: number, ok: number, all: number) =>
  `${percent}% (${ok} of ${all})`;
export const messagesPerOperation = "Messages per operation";
export const replyLatency = "Reply latency";
export const stableLatency = "Stable latency";
export const latencySpread = (median: string, p99: string, max: string) =>
  `median ${median}, p99 ${p99}, max ${max}`;
export const storedCodeDiffers = "You have written other code for this, here or in another tab.";
export const restoreMyCode = "Restore my code";
