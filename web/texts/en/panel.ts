// The texts of the side panel: its tabs, the scenario and the event log.

export const writtenByYou = "you";
export const scenarioAndChecks = "Scenario and checks";
export const scenarioLabel = "Scenario";
export const editorNotFetched = "Could not load the editor. Check your connection and try again.";
export const recordedScenario = "Recorded scenario";
export const scenarioTitle = "Scenario";
export const designTab = "Design";
export const undo = "Undo";
export const redo = "Redo";
export const forkHelp = "Keep a copy of this run, to compare with your next changes";
export const fork = "Fork";
export const copy = "Copy";
export const scenarioCopied = "The scenario was copied to the clipboard.";
export const scenarioNotCopied =
  "The browser did not allow copying. Select the scenario and copy it yourself.";
export const whatLineModels = (line: number) => `Explain the fault on line ${line}`;
export const goToLine = (line: number) => `Go to the time of line ${line}`;
export const countdownHelp = "Simulated time until this line runs";
export const captionFieldHelp = "This is filled in when the caption is shown";
export const eventsSoFar = (events: string, shown: number) =>
  `${events} events so far. These are the last ${shown} notable ones, newest first.`;
export const everyMessageAndTimer = "Include every message and timer";
export const events = "Events";
export const captionSaid = (caption: number, time: number) => `said ${caption} ${time}`;
export const eventNumber = (event: number) => `event ${event}`;
export const codeTab = "Code";
export const programLines = (lines: number) =>
  `Edit the program (${lines} ${lines === 1 ? "line" : "lines"})`;
export const sidePanel = "Side panel";
export const scenarioTab = "Scenario";
