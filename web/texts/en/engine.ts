// The texts of the engine and the controller: failures, files that cannot be opened, and
// announcements.

export const noWebAssembly = "This browser does not allow WebAssembly here.";
export const engineNotFetched = (status: number) => `Could not load the engine (${status}).`;
export const scenarioNotParsed = "The scenario could not be parsed.";
export const engineFault = (message: string) => `${message}. This is a bug in the engine`;
export const needsNewRun =
  "A run cannot change to the protocol maelstrom or raft-lab. Start a new run with that scenario.";
export const runClosed = "This run has been closed.";
export const fileHoldsNoRun = (file: string) =>
  `${file} does not contain a scenario or a recording.`;
export const engineStoppedScenarioSafe = (reason: string) =>
  `The engine stopped: ${reason}. Your scenario is safe.`;
export const violatedStatement = (statement: string) => `Violated: ${statement}`;
export const runStoppedAt = (limit: string) => `The run stopped, because it reached ${limit}.`;
export const runEndsAt = (time: string) => `The run ends at ${time}.`;
export const protocolNotFetched =
  "Could not download the engine for this protocol. Check your connection and try again.";
export const recordingIsReadOnly = "This is a recording, so you can watch it but not change it.";
export const errorInFile = (file: string, line: number, message: string) =>
  `${file}, line ${line}: ${message}`;
export const checkFailed = (check: string) => `The check “${check}” has failed`;
export const moduleCannotRun = "The page cannot run a WASI module.";
export const moduleRemedy =
  "Save this scenario beside the module, and run “happens-before open FILE”.";
