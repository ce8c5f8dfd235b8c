// The dialogs' titles, and the texts of the small dialogs that load with the player.

export const findABreakingSeed = "Find a seed that violates a check";
export const showTheHistory = "Show the client history";
export const partitionNetwork = "Partition the network";
export const chaosTitle = "Add chaos (random faults)";
export const messagesInFlight = "Messages in flight";
export const shareAndExport = "Share and export";
export const clients = "Operations and commands";
export const nodeState = "Node state";
export const whyNot = "What is it waiting for?";
export const whyThisHappened = "Why this happened";
export const links = "Links";
export const runDiffersFromLink = "This run differs from the shared one";
export const stateOf = (subject: string) => `State of ${subject}`;
export const close = "Close";
export const legendExplained =
  "A colour stands for a term, a ballot or a similar number, which is also printed. The more solid a cell is, the safer its data. The ring around a node is a timeout, which fires when the ring runs out.";
export const playItAnyway = "Play it anyway";
export const showWhere = "Show where they differ";
export const noViolationNow = "No check is violated at this moment.";
export const checkHeading = "Check";
export const bugHeading = "Bug";
export const fixHeading = "Fix";
export const linearizabilityExplained =
  "A history is linearizable if every operation seems to take effect at one moment between its request and its reply. No such order explains the results that these clients got.";
export const goToTheFirst = "Go to the first cause";
export const goToTheViolation = "Go to the violation";
export const explainItsEvent = "Explain this event";
export const compareWithFix = "Compare with the fixed version";
export const nothingInFlight = "No messages are in flight at this moment.";
export const timeToGo = (span: string) => `arrives in ${span}`;
export const messageHeld = "held";
export const sideA = "Side A";
export const sideB = "Side B";
export const reachesBothSides = "Both";
export const allOnOneSide = "Put at least one node on each side.";
export const partitionCounts = (one: number, all: number, other: number) =>
  `Partition: ${one} of ${all} against ${other}`;
export const drawTheLineInstead = "Draw a line instead";
export const dialogNotFetched = "Could not load this feature. Check your connection and try again.";
export const traces = "Traces";
export const answersTitle = "Answers about this design";
export const findTheBottleneck = "Find the bottleneck";
export const findTheCapacity = "Find the capacity";
export const compareWithAnotherDesign = "Compare with another design";
export const findAFailure = "Find a failure";
export const earlierVersions = "Earlier versions";
export const versionsShort = "Versions";
export const dayAndTime = (timeMs: number) =>
  new Date(timeMs).toLocaleString("en", { dateStyle: "medium", timeStyle: "short" });
