// The texts of the command palette.

export const operations = "Operations";
export const clientOperations = "Client operations";
export const nodeCommands = "Commands for a node";
export const checkAHistoryFile = "Check a history from a file…";
export const showWhatClientsSaw = "Show the client history";
export const nextFlag = "Next fault or caption";
export const previousFlag = "Previous fault or caption";
export const slower = "Slower";
export const faster = "Faster";
export const clientsCommand = "Send an operation or a command";
export const whyNotCommand = "What is it waiting for?";
export const projectorCommand = "Projector mode";
export const editScenario = "Edit the scenario";
export const undoLastChange = "Undo the last change";
export const controlZ = "Ctrl + Z";
export const otherProtocolCommand = "Compare with another protocol or a bug";
export const closeTheFork = "Close the second run";
export const forkHere = "Fork: compare your next changes with this run";
export const selfTestCommand = "Self-test: check that the run is deterministic";
// Other search terms for commands.
export const alsoEventLog = "transcript history what happened";
export const alsoCosts = "counters charts messages";
export const alsoProtocols = "side by side versus switch same faults";
export const alsoSettings = "nodes count seed latency loss parameters bugs options configure";
export const alsoNew = (protocols: string) => `create start blank protocol ${protocols}`;
export const alsoShare = "save embed link html gif video png svg picture cargo test";

export const shareCommand = "Share or export this run";
export const chooseAnotherRun = "Open another scenario";
export const openFromFile = "Open a scenario or a recording from a file…";
export const themeCommand = "Change the theme: light, dark or system";
export const command = "Command";
export const commandExamples = "crash n2, partition, slower…";
export const commands = "Commands";
export const noCommandHasTheseWords = "No command matches your search.";
export const mermaidDiagram = "Mermaid diagram";
export const saveAsMermaid = "Save the run as a Mermaid diagram";
export const shivizLog = "ShiViz log";
export const saveAsShiViz = "Save the run as a ShiViz log";
export const jepsenHistory = "Jepsen history";
export const saveAsJepsen = "Save the client history in Jepsen's format";
export const recordingInJson = "Recording (JSON)";
export const saveAsRecording = "Save the run as a recording in JSON Lines";
export const savedAs = (file: string) => `Saved as ${file}.`;
export const logCoversOnlyTheStart =
  "This run is long, so the log covers only its first two million events.";
export const longRecordingIsAbridged =
  "This run is long, so the recording leaves out most messages.";
export const notMade = "Could not create the file.";
export const writeYourOwnNode = "Write your own node";
export const ownNodeSummary =
  "Write a node in JavaScript, and test it with Maelstrom's workloads under the simulator's faults.";
export const ownNodeKeywords =
  "bring code program editor javascript js maelstrom jepsen gossip glomers challenge workload";
