// All the text of the page, in English. Captions and the names of checks, events and faults come
// from the core instead.
//
// To add a language, put a file with the same exports beside this one: `de.ts` is used where the
// closest `lang` begins with "de". Texts are read when they are shown, never when a module loads.

import * as numbers from "./numbers.js";

export * from "./guide.js";

/** The language of this file, as in the attribute `lang`. */
export const language = "en";

const amount = (count: number): string => numbers.amount(language, count);
const counted = (count: number, one: string, other: string): string =>
  numbers.counted(language, count, { one, other });

// The history checker

export const fileTooLarge = (file: string) => `${file} is larger than 256 MB.`;
export const checkerSilent = "The checker returned no result.";
export const noPictureYet = "There is no diagram yet.";
export const firstPage = "Happens-Before, home page";
export const productName = "Happens-Before";
export const checkAHistory = "Check a history";
export const openAnother = "Open another file…";
export const backToTheRun = "Back";
export const backToTheRunWhere = "to the run";
export const pictureOfTheHistory = "Diagram of the history";
export const historyPictureKeys =
  "The arrow keys move between operations. Comma and full stop step through the linearization order. Plus and minus zoom.";
export const inWords = "Details";
export const exampleStaleRead = "Example: a stale read";
export const exampleTwoKeys = "Example: a linearizable store";
export const ordersAgreeUpToHere = "all orders agree up to here";
export const ordersDifferFromHere = "the orders differ from here";
export const noOrderExplains = "not linearizable";
export const anOrderExplains = "linearizable";
export const notDecided = "undecided";
export const keyNotExplained = (key: string) => `× ${key}: impossible in every order`;
export const anOperation = "Operation details";
export const pointAtABar =
  "Point at a bar, or use the arrow keys, to see an operation's result, its position in the order, and the state before and after it.";
export const result = "Result";
export const processOf = "Process";
export const sourceOf = "Location";
export const calledAt = "Invoked";
export const stateBefore = "State before";
export const stateAfter = "State after";
export const placeInOrder = "Position";
export const countOf = (count: number, all: number) => `${count} of ${all}`;
export const firstUnexplained = "This is the first result that no order can explain.";
export const showItsMessages = "Show its messages in the run";
export const noKnownOrderTakesIt = "None of the orders that were found includes this operation.";
export const failedNeverHappened = "failed, so it is assumed to have had no effect";
export const neverReturned = "never returned";
export const returned = "returned";
export const whyHeading = "Why";
export const whyNoOrderGoesFurther = "Why no valid order exists";
export const furthestOrders = "Longest valid orders";
export const orderNumber = (number: number) => `Order ${number}`;
export const nextIsRefused = "None of the remaining operations can come next:";
export const moreReasons = (count: number) =>
  `and ${counted(count, "more reason", "more reasons")}.`;
export const holdsAfter = (operations: number) =>
  `After ${counted(operations, "operation", "operations")}, the state is`;
export const holdsAtFirst = "The initial state is";
export const commonBeginning = (operations: number) =>
  `Every order begins with the same ${counted(operations, "operation", "operations")}, shown faded.`;
export const keys = "Keys";
export const allOperations = "All";
export const moreInThePicture = (count: number) =>
  `The diagram also shows the other ${amount(count)}.`;
export const assumed = "Assumptions";
export const concurrentWhenTouching =
  "An operation that returns just as another is invoked is concurrent with it.";
export const judgedInTheBrowser = (operations: number, steps: number) =>
  `Checked ${counted(operations, "operation", "operations")} in ${counted(steps, "step", "steps")}. Your file stays in this browser.`;
export const faults = "Faults";
export const faultForGood = (from: number) =>
  `: starts after ${counted(from, "event", "events")} and never ends`;
export const faultBetween = (from: number, to: number) =>
  `: starts after ${counted(from, "event", "events")} and ends after ${amount(to)}`;
export const everythingAsAList = "All operations as a list";
export const earlier = "Previous";
export const pageOf = (page: number, pages: number) => `Page ${amount(page)} of ${amount(pages)}`;
export const later = "Next";
export const numberInTheOrder = (number: number) => `position ${number} in the order`;
export const notInTheOrder = "not in the order";
export const theFirstUnexplained = "the first result that no order can explain";
export const readAs = "Input options";
export const format = "Format";
export const model = "Model";
export const condition = "Consistency";
export const stateAtFirst = "Initial state";
export const guessedFormat = (name: string) => `detected: ${name}`;
export const detectAutomatically = "detect automatically";
export const parserExpression =
  "Parser: a regular expression with the named groups host, clock and event";
export const delimiterOfExecutions = "Delimiter between executions, if there are several";
export const readItSo = "Parse the log";
export const isItLinearizable = "Is this history linearizable?";
export const dropAHistory =
  "Drop a file that records when each operation was invoked and what it returned. If no order of the operations explains the results, a diagram shows where and why.";
export const chooseAFile = "Choose a file…";
export const readableHistories =
  "The checker reads Jepsen histories (EDN, JSON or text), the console log of Jepsen's etcd test, Porcupine key-value logs and Maelstrom messages. ShiViz logs with vector clocks open as a run. For quorum tables, use the command happens-before quorum. Your file stays in this browser.";
export const lookingForAnOrder = "Searching for a valid order";
export const stop = "Stop";
export const checkerStopped = (cause: string) =>
  `The checker stopped${cause}. It either hit a bug or ran out of memory. Your file is unchanged.`;
export const cannotBeChecked = "This file could not be checked";
export const holdsExecutions = (file: string, count: number) =>
  `${file} contains ${count} executions`;
export const whichExecution = "Which one do you want to see?";
export const firstWithoutAName = "The first (unnamed)";
export const goOnSearching = "Continue";
export const spendMore = "Search five times longer";
export const goToTheFirstError = "Go to the first error";
export const onlyWhatIsBad = (count: number) => `Only the counterexample (${count})`;
export const decideMoreKeys = (count: number) => `Check ${counted(count, "more key", "more keys")}`;
export const cycleHeading = "Cycle";
export const eachBeforeTheNext = (anomaly: string) =>
  `${anomaly}: each transaction must come before the next`;
export const cyclesHeading = "Cycles";
export const dependencies = "Dependencies";
const COMMON_NAMES: Readonly<Record<string, string>> = {
  G0: "Dirty write",
  G1c: "Dirty read",
  "G-single": "Read skew",
  "G-nonadjacent-item": "Read skew",
  "G2-item": "Write skew",
};
/** Puts the name that the transactions protocol uses for an anomaly before its formal one. */
export const withCommonName = (anomaly: string) =>
  anomaly in COMMON_NAMES ? `${COMMON_NAMES[anomaly]}, ${anomaly}` : anomaly;
export const zoomIn = "Zoom in";
export const zoomOut = "Zoom out";
export const fit = "Fit";
export const packedHelp = "Let processes share rows, to use as few rows as possible";
export const packed = "Compact";
export const byTimeHelp = "Place operations by their timestamps instead of spacing them evenly";
export const byTime = "By time";
export const searchStopped = "You stopped the search";
export const budgetSpent = "The search reached its limit";
export const memorySpent = "The search ran out of memory";
export const verdictUnknown = "Unknown: the checker could not decide";
export const noOrderFoundYet = (why: string, steps: number) =>
  `${why} after ${counted(steps, "step", "steps")}. It found no order that explains every result, but one may still exist.`;
export const nothingToCheck = "Nothing to check";
export const noReads =
  "This history has no reads, so none of its results says anything about the state.";
export const allIsWell = "no violation found";
export const numberedLineIsOne = ", and the numbered line shows one such order";
export const anotherKeyMayGoWrong =
  " Another key may fail earlier, because the search for explanations reached its limit.";
export const notLinearizableAt = (where: string, when: string) =>
  `Not linearizable: ${where} at ${when}`;
export const aResultIsWrong = "an impossible result";
export const readingTheFile = "Reading the file…";
export const stepsSoFar = (steps: number) => `${counted(steps, "step", "steps")}.`;
export const stepsAndKeysExplained = (steps: number, decided: number, parts: number) =>
  `${counted(steps, "step", "steps")}, ${amount(decided)} of ${counted(parts, "key", "keys")} checked.`;
export const effortOfCheck = (operations: number, parts: number, steps: number) => {
  const on = parts > 1 ? ` on ${counted(parts, "key", "keys")}` : "";
  return `${counted(operations, "operation", "operations")}${on}, ${counted(steps, "step", "steps")}.`;
};
export const cannotBeRead = (file: string) => `Could not read ${file}`;
export const cannotBeReadFromLine = (file: string, line: number) =>
  `Could not read line ${amount(line)} of ${file}`;
export const placedBetween = (place: number, before: string, after: string) =>
  `position ${place} in the order, changing the state from ${before} to ${after}`;
export const operationsOfKey = (operations: number, verdict: string) =>
  `${counted(operations, "operation", "operations")}, ${verdict}`;
export const keyCount = (count: number) => counted(count, "key", "keys");
export const faultCount = (count: number) => counted(count, "fault", "faults");
export const listedOperation = (operation: string, process: string, place: string) =>
  `${operation}, process ${process}, ${place}`;
export const fromNeverReturned = (unit: string, from: number) => `${unit} ${from}, never returned`;
export const fromTo = (unit: string, from: number, to: number) => `${unit} ${from} to ${to}`;
export const processDoes = (process: string, operation: string) =>
  `Process ${process}: ${operation}`;

// The page around the player

export const whatHappens = "What happens";
export const firstRunInstead = (reason: string) =>
  `${reason} The default scenario has been opened instead.`;
export const recordingNotKept = "This browser no longer has the recording.";
export const noSuchRun = (nearest: string) =>
  `There is no scenario with that name. Did you mean ${nearest}?`;
export const search = "Search";
export const checkAHistoryTitle = "Check a history · Happens-Before";
export const checkerNotFetched =
  "Could not load the history checker. Check your connection and try again.";
export const newerVersion =
  "A new version of this site is ready. Close all its tabs and reopen it to update.";

// The offline page

export const historiesCheckedElsewhere =
  "To check a history, open this scenario in the playground.";

// The widget

export const cannotPlayHere = "This scenario cannot be played here.";
export const tryAgain = "Try again";
export const meansNothingHere = (name: string, value: string, right: string) =>
  `${name}="${value}" is not valid. ${right}`;
export const isOneOf = (known: string) => `Use one of ${known}.`;
export const isAWholeNumber = "Use a whole number.";
export const isATime = "Use a time such as 900ms or 1.5s, up to one hour.";
export const isNoInstant = (value: string) =>
  `${value} is not a time. Use a number of simulated microseconds, such as 900000.`;
export const isNoText = (what: string, type: string) =>
  `${what} must be a string, but its type is ${type}.`;
export const isPixels = "Use a number of pixels.";
export const textTooLong = (length: number, most: number) =>
  `This scenario has ${amount(length)} characters, but the limit is ${amount(most)}.`;
export const addressNotFetched = (address: string, status = 0) =>
  `Could not load src="${address}"${status > 0 ? ` (${status})` : ""}.`;
export const fileTooLong = (address: string) =>
  `The file at src="${address}" is too long for a scenario.`;
export const playAgain = "Play again";
export const openInTheLab = "Open in playground";
export const openInTheLabHelp = "Edit this scenario and inject faults in the playground";
export const startThePlayground =
  "This link needs the playground on your own machine. Start it with happens-before open, or with npm start in a clone.";
export const fileNotServed = (name: string) =>
  `${name} is no longer being served. Run happens-before open again.`;
export const logsOfAllNodes = "Logs of all nodes";
export const whatTheClientsSaw = "Client history";
export const nothingToldYet = "No captions yet.";
export const engineStoppedBy = (reason: string) => `The engine stopped: ${reason}.`;
export const lineNumber = (line: number) => `Line ${line}:`;
export const blockNotPlayed = (reason: string) =>
  `A happens-before block could not be played. ${reason}`;
export const blockOptionsWrong = (options: string, reason: string) =>
  `The options “${options}” on its first line are not valid: ${reason}`;

// The actions under the stage

export const actions = "Actions";
export const pressEnter = "press Enter";
export const pressKey = (key: string) => `press ${key}`;

// Chaos

export const chaosHelp =
  "Chaos injects random faults and later repairs them. It is one line of the scenario, and the same line always gives the same faults.";
export const intensity = "Intensity";
export const whichFaults = "Kinds of fault (leave all unchecked to get every kind)";
export const keepAMajority = "Keep a majority up and connected";
export const alsoBeyond = (protocol: string) => `Include faults that ${protocol} does not tolerate`;
export const seedOfItsOwn = "Separate seed";
export const seedOfTheRun = "the scenario's seed";
export const changeTheChaosLine = "Update chaos";
export const letItIn = "Add chaos";
export const freezeItIntoLines = "Write out the faults";
export const sendItAway = "Remove chaos";
export const chaosLight = "An occasional fault";
export const chaosSteady = "There is usually a fault somewhere";
export const chaosHeavy = "Many faults at once";
export const chaosExtreme = "Almost no time without faults";
export const chaosGone = "Chaos was removed.";
export const chaosFrozen = "Each random fault now has its own line. The run is unchanged.";

// Checks

export const checks = "Checks";
export const checkedAfterEveryEvent = "Checks so far";
export const findABreakingSeed = "Find a seed that violates a check";
export const allHold = "checks pass";
export const holdsSoFar = "holds so far";
export const holdingCount = (count: number) => `${count} ${count === 1 ? "holds" : "hold"}`;
export const notJudgedCount = (count: number) => `${count} not judged`;
export const nothingJudged = "none judged";
export const notJudged = "not judged";
export const tooEarlyToTell = "too early to tell";
export const whatWasExamined = "What each check has examined";
export const isUnknown = "unknown";
export const isViolated = "violated";
export const notDueYet = "not due yet";
export const showTheHistory = "Show the client history";
export const eventsAndVerdict = (events: number, verdict: string) =>
  `${counted(events, "event", "events")}, ${verdict}`;
export const unmetCount = (count: number) => `${counted(count, "test", "tests")} failed`;
export const violatedCount = (count: number) => `${amount(count)} violated`;
export const unknownCount = (count: number) => `${amount(count)} unknown`;
export const expectationsMet = (met: number, all: number) =>
  `The scenario's own tests: ${met} of ${all} passed so far`;
export const asThisTextExpects = (detail: string) => `${detail}, as the scenario expects`;

// Clients

export const noClientsInThisRun = "This scenario has no clients yet. Add one to send an operation.";
export const addAClient = "Add a client";
export const operations = "Operations";
export const clientOperations = "Client operations";
export const nodeCommands = "Commands for a node";
export const commandTarget = "Send to";
export const argumentKey = "Key";
export const argumentValue = "Value";
export const argumentNode = "Node";
export const argumentNodes = "Nodes";
export const argumentNumber = "Number";
export const takesNoRequests =
  "This protocol runs by itself. It has no client operations or commands.";
export const requestRefused = (problem: string, hint: string) =>
  `Cannot send this: ${problem} ${hint}`;
export const client = "Client";
export const operation = "Operation";
export const commandArguments = "Argument";
export const send = "Send";
export const operationsAndAnswers = "Operations so far";
export const nothingAskedYet = "No client has sent a request yet.";
export const asked = "Sent";
export const request = "Request";
export const answer = "Result";
export const lastOf = (shown: number, all: number) => `Showing the last ${shown} of ${all}.`;
export const gaveUp = "timed out, but may still take effect";
export const afterSpan = (span: string) => `after ${span}`;
export const waiting = "waiting";

// New scenario

export const newScenario = "New scenario";
export const newScenarioShort = "New";
export const newScenarioHelp =
  "Choose a protocol. It starts without faults, ready for you to break it.";
export const protocolList = "Protocols";
export const searchProtocols = "Search the protocols";
export const protocolExamples = "Search: consensus, lock, clocks…";
export const noProtocolMatches = "No protocol matches your search.";

// Settings

export const settings = "Settings";
export const settingsHelp = "Each change edits the scenario and replays it to the current time.";
export const nothingToSet = "There is no scenario to change.";
export const clusterAndNetwork = "Cluster and network";
export const nodeCount = "Nodes";
export const seedLabel = "Seed";
export const seedHelp = "The seed decides every random choice in the run.";
export const randomSeed = "Random";
export const latency = "Latency";
export const messageLoss = "Message loss";
export const messageLossPercent = "Message loss in percent";
export const parameters = "Parameters";
export const bugs = "Bugs";
export const goToBugs = (count: number) => `Go to the ${count === 1 ? "bug" : `${count} bugs`}`;
export const millisecondsUnit = "ms";
export const inMs = (name: string) => `${name} in ms`;
export const minimumInMs = (name: string) => `${name}, minimum in ms`;
export const maximumInMs = (name: string) => `${name}, maximum in ms`;
export const decrease = (name: string) => `${name}: one fewer`;
export const increase = (name: string) => `${name}: one more`;
export const settingWritten = (line: string) => `The scenario now says “${line}”.`;
export const settingWrittenFromStart = (line: string) =>
  `The scenario now says “${line}”, and the run is back at the start.`;
export const settingIsDefault = (line: string) => `“${line}” is the default, so it needs no line.`;
export const settingRefused = (problem: string, hint: string) => `Not changed: ${problem} ${hint}`;
export const bugIsOn = (bug: string) => `The bug ${bug} is now on.`;
export const bugIsOff = (bug: string) => `The bug ${bug} is now off.`;
export const linesShortened = (lines: number) =>
  `The removed nodes were taken out of ${counted(lines, "line", "lines")}.`;
export const linesDisabled = (lines: number) =>
  `${counted(lines, "line that needed a removed node is now a comment", "lines that needed a removed node are now comments")}.`;
export const namesARemovedNode = "needs a removed node";

// The language reference

export const clickToEdit = "Click any line to edit it";
export const completionHint = "Ctrl + Space completes a word";
export const languageReference = "Language reference";
export const referenceHelp =
  "A scenario has one statement on each line, in any order, and # begins a comment. Servers are called n1, n2 and so on, and clients c1, c2 and so on.";
export const searchReference = "Search the reference";
export const referenceExamples = "Search: partition, clock, expect…";
export const nothingInReference = "Nothing in the reference matches your search.";
export const referenceStatements = "Statements";
export const referenceActions = "Actions, which follow “at TIME” or “when EVENT:”";
export const referenceSelectors = "Words that select nodes";
export const referenceEvents = "Events, which follow “when”";
export const referenceProperties = "Properties, which follow “expect”, “always” or “never”";
export const referenceProtocol = (protocol: string) => `What ${protocol} adds`;

// All commands

export const checkAHistoryFile = "Check a history from a file…";
export const showWhatClientsSaw = "Show the client history";
export const pause = "Pause";
export const play = "Play";
export const spaceKey = "Space";
export const oneEventOn = "Step forward";
export const oneEventBack = "Step back";
export const nextFlag = "Next fault or caption";
export const previousFlag = "Previous fault or caption";
export const slower = "Slower";
export const faster = "Faster";
export const cutTheNetwork = "Partition the network";
export const letChaosIn = "Add chaos (random faults)";
export const clientsCommand = "Send an operation or a command";
export const messagesInFlight = "Messages in flight";
export const whyNotCommand = "What is it waiting for?";
export const whatTheSignsMean = "Legend";
export const viewNamed = (name: string) => `View: ${name}`;
export const talkCommand = "Projector mode";
export const whatHappenedAsAList = "Event log";
export const whatItCosts = "Costs over time";
export const editTheText = "Edit the scenario";
export const undoLastChange = "Undo the last change";
export const controlZ = "Ctrl + Z";
export const otherProtocolCommand = "Compare with another protocol or a bug";
export const anotherSeed = "Try another seed";
export const closeTheFork = "Close the second run";
export const forkHere = "Fork: compare your next changes with this run";
export const selfTestCommand = "Self-test: check that the run is deterministic";
// Other search terms for commands.
export const alsoList = "transcript history what happened";
export const alsoCosts = "counters charts messages";
export const alsoProtocols = "side by side versus switch same faults";
export const alsoSettings = "nodes count seed latency loss parameters bugs options configure";
export const alsoNew = (protocols: string) => `create start blank protocol ${protocols}`;
export const alsoShare = "save embed link html gif video png svg picture cargo test";

export const shareCommand = "Share or export this run";
export const chooseAnotherRun = "Open another scenario";
export const openRecordingOrText = "Open a scenario or a recording from a file…";
export const themeCommand = "Change the theme: light, dark or system";
export const theNetwork = "Network";
export const command = "Command";
export const commandExamples = "crash n2, partition, slower…";
export const commands = "Commands";
export const notTolerated = "not tolerated";
export const noCommandHasTheseWords = "No command matches your search.";

// Costs

export const messagesBetweenServers = "Messages between servers";
export const bytesBetweenServers = "Bytes between servers";
export const answersToClients = "Operations completed";
export const nobodyWasAnswered = "Time unavailable";
export const counting = "Counting…";
export const eachAndUpTo = (step: string, top: string) =>
  `Each step of a chart covers ${step}. The totals are up to ${top}.`;
export const dashedLine = (title: string) => `The dashed line is the second run (${title}).`;
export const cannotBeCounted = (reason: string) => `Could not count the costs: ${reason}`;
export const asATable = "Show as a table";
export const spentAtEachInstant = "Running totals over time";
export const atTime = "Time";
export const mostFrom = (time: string, value: string, span: string) =>
  `, with a peak of ${value} in the ${span} after ${time}`;
export const counterUpTo = (name: string, total: string, time: string) =>
  `${name}: ${total} up to ${time}`;

// Dialogs: titles, help, legend and violations

export const sameFaultsOtherProtocol = "Compare";
export const allCommands = "All commands";
export const takeItWithYou = "Share and export";
export const clients = "Operations and commands";
export const whatItKnows = "Node state";
export const whyQuestion = "Why?";
export const whyNot = "What is it waiting for?";
export const whyThisHappened = "Why this happened";
export const links = "Links";
export const selfTest = "Self-test";
export const anotherRunThanTheLink = "This run differs from the shared one";
export const whatKnows = (subject: string) => `State of ${subject}`;
export const close = "Close";
export const helpPlay = "Play or pause";
export const helpStep = "Step one event forward or back";
export const helpSeek = "Skip one second of playback forward or back";
export const helpFlags = "Go to the next or previous fault or caption";
export const helpEnds = "Go to the start, or to the furthest point played";
export const helpPace = "Play slower or faster";
export const helpNodeMenu = "Open a node's menu";
export const arrowsOnAFlag = "→ ← on a flag";
export const homeAndEndKeys = "Home End";
export const helpFlagMove = "Move its action in time";
export const helpActions = "Crash, restart, pause or write";
export const helpCut = "Partition the network";
export const helpHeal = "Heal the network";
export const helpLinks = "List the links";
export const helpMessages = "List the messages in flight";
export const helpNetwork = "Open the network's menu";
export const helpClients = "Send an operation or a command";
export const helpFork = "Fork the run";
export const helpTranscript = "Show the event log";
export const helpText = "Edit the scenario";
export const controlSpace = "Ctrl + Space";
export const helpCompletion = "Complete a word in the editor";
export const helpSettings = "Open the settings";
export const helpView = "Switch between the stage and space-time";
export const helpTalk = "Enter projector mode";
export const helpWhy = "Explain a violation, or what the system is waiting for";
export const controlOrCommandZ = "Ctrl or ⌘ + Z";
export const helpUndo = "Undo the last change";
export const controlOrCommandK = "Ctrl or ⌘ + K";
export const helpCommands = "Search all commands";
export const helpHelp = "Show this help";
export const mouseAndTouch = "Mouse and touch";
export const keyboard = "Keyboard";
export const gestureClick = "Click a node, a message or a link to see what you can do to it.";
export const gesturePartition = "Drag a line between the nodes to partition the network.";
export const gestureMessage =
  "Drag a message along its path to delay it, or off its path to drop it. Hold Shift to duplicate it.";
export const gestureFlag = "Drag a flag on the timeline to move its action to another time.";
export const gestureEdit = "Click a line of the scenario to edit it.";
export const keysOnlyInThePlayer = "Shortcuts work only while the player has the focus.";
export const singleLetterKeys = "Enable single-letter shortcuts";
export const waitForCaptions = "Wait until each caption can be read";
export const passQuietFaster = "Fast-forward while the system is idle";
export const signsExplained =
  "A colour stands for a term, a ballot or a similar number, which is also printed. A message's shape shows its type. The more solid a cell is, the safer its data. The ring around a node is a timeout, which fires when the ring runs out.";
export const handsExplained =
  "Each action becomes a line of the scenario, and Undo removes it. Dragging a node changes only the picture.";
export const playItAnyway = "Play it anyway";
export const showWhere = "Show where they differ";
export const noViolationNow = "No check is violated at this moment.";
export const checkHeading = "Check";
export const ruleThatIsOff = "Bug";
export const fixHeading = "Fix";
export const linearizabilityExplained =
  "A history is linearizable if every operation seems to take effect at one moment between its request and its reply. No such order explains the results that these clients got.";
export const goToTheFirst = "Go to the first cause";
export const goToTheViolation = "Go to the violation";
export const explainItsEvent = "Explain this event";
export const sideBySideWithoutMistake = "Compare with the fixed version";
export const nothingInFlight = "No messages are in flight at this moment.";
export const timeToGo = (span: string) => `arrives in ${span}`;
export const messageHeld = "held";

// The playback controls

export const quietHelp =
  "Only heartbeats and timers are due, so playback runs up to 20 times faster.";
export const timeControls = "Playback";
export const oneEventBackKey = "Step back (,)";
export const withSpaceKey = (action: string) => `${action} (Space)`;
export const oneEventOnKey = "Step forward (.)";
export const clockHeld = "on hold";
export const quietStretch = "≫ idle";
export const pace = "Playback speed";
export const paceOf = (span: string) => `${span} per second`;
export const paceShort = (span: string) => `${span}/s`;
export const timeOfTheRun = "Timeline";
export const writtenByYou = "you";

// The editor

export const lastGoodRunOnStage = "The stage still shows the last version without errors.";
export const errorAt = (line: number, column: number, message: string) =>
  `Line ${line}, column ${column}: ${message}`;
export const draftSetAside = "Your last edit has an error, so it was set aside.";
export const openItAgain = "Reopen it";
export const throwItAway = "Discard it";
export const textOfThisRun = "Scenario source";

// The engine

export const noWebAssembly = "This browser does not allow WebAssembly here.";
export const engineNotFetched = (status: number) => `Could not load the engine (${status}).`;
export const textNotRead = "The scenario could not be parsed.";
export const engineFault = (message: string) => `${message}. This is a bug in the engine`;
export const viewNotFetched = "Could not load one of this scenario's views.";
export const pluginsNeedNode = "The plug-ins work only under Node, while a site is being built.";
export const needsNewRun =
  "A run cannot change to the protocol maelstrom. Start a new run with that scenario.";
export const runWasFreed = "This run cannot be used any more, because free() was called on it.";
export const runClosed = "This run has been closed.";

// Why, and why not

export const nothingChanged = (node: string) => `The visible state of ${node} did not change.`;
export const changedBefore = "Before";
export const changedAfter = "After";
export const unchanged = (count: number) => counted(count, "unchanged field", "unchanged fields");
export const sourceOfHandler = (name: string) => `Source of ${name}`;
export const hereInSource = "here:";
export const eventUnknown = "There is no information about this event.";
export const happenedAt = (time: string) => `This happened at ${time}.`;
export const whatItChanged = "State changes";
export const whatTheStepChanged = "State changes";
export const showAllThatLedToIt = "Show its causal past";
export const goToThisMoment = "Go to this moment";
export const rulesThatFired = "Rules that fired";
export const theRuleThatFired = "The rule that fired";
export const theRulesThatFired = "The rules that fired";
export const withWhat = "Values used";
export const whatTheNodeHandled = "What the node was handling";
export const syncWrittenHere = (what: string) =>
  `The last record in that sync was written while handling this: ${what}.`;
export const fetchingSource = "Loading the source code…";
export const noSourceHere = "The source code is not included in this page.";
export const whatLedToIt = "What led to it";
export const nothingBeforeIt =
  "It has no earlier cause. It comes from a line of the scenario or from a node starting up.";
export const nodeUnknown = (node: string) => `There is no information about ${node}.`;
export const whatItsLastStepChanged = "What its last step changed";
export const theProtocol = "The protocol";
export const readFromStateAt = (time: string) =>
  `This is based on the state of all nodes at ${time}, which no single node can see.`;
export const nobodyWaits = "Nothing is blocked.";
export const leaderAndAnswersThere =
  "No client is waiting for a reply, and there is a leader if the protocol needs one.";

// Searching for a seed that breaks a run

export const engineStopped = "The engine stopped.";
export const searchStoppedBy = (reason: string) => `The search stopped: ${reason}`;
export const exploreHelp =
  "The search runs this scenario with one seed after another until a check is violated. It then shrinks the scenario to the lines that the violation needs. Everything runs in your browser.";
export const expectNoViolation =
  "No bug is switched on, so expect to find nothing unless the faults or settings go beyond what the protocol guarantees. To see a violation, switch on a bug in Settings.";
export const onlyFaultsOfTheText = "Only the scenario's own faults";
export const andChaosLight = "Add occasional random faults";
export const andChaosSteady = "Add frequent random faults";
export const andChaosHeavy = "Add many random faults at once";
export const onlyTheseSeedsHold =
  "These seeds found no violation, but that is not a proof. Random faults, more clients or a longer run cover more cases.";
export const gettingReady = "Starting…";
export const workerCount = (workers: number) =>
  `Searching on ${counted(workers, "thread", "threads")}.`;
export const seedsHold = (seeds: number) => `${counted(seeds, "seed", "seeds")}, 0 violations`;
export const seedsHoldAtRate = (seeds: number, rate: number) =>
  `${counted(seeds, "seed", "seeds")}, 0 violations, ${amount(rate)}/s`;
export const makingItSmaller = "Shrinking the scenario…";
export const openShrunkRun = "Open the shrunk scenario";
export const smallEnough = "Stop shrinking";
export const linesBecame = (before: number, after: number) =>
  `The scenario was shrunk from ${before} to ${after} lines.`;
export const seedBreaksIt = (seed: number) => `Seed ${seed} violates a check.`;
export const seedBreaks = (seed: number, check: string) => `Seed ${seed} violates “${check}”.`;
export const firstFoundWith = (seed: number) =>
  `The search first found this violation with seed ${seed}. Shrinking changed the seed to get a shorter run.`;
export const shrinking = (before: number, now: number, left: number, tried: number) =>
  `Tried ${counted(tried, "smaller scenario", "smaller scenarios")} so far. Of ${counted(before, "line", "lines")}, the best keeps ${amount(now)}, with ${counted(left, "fault", "faults")}.`;
export const shrunk = (before: number, now: number, left: number, tried: number) =>
  `Shrunk from ${amount(before)} to ${counted(now, "line", "lines")}, with ${counted(left, "fault", "faults")}, after trying ${counted(tried, "smaller scenario", "smaller scenarios")}.`;

// Flags of the timeline

export const flagMoves =
  "The left and right arrows move this action in time. Up and down go to another flag.";
export const labelAtTime = (label: string, time: string) => `${label} at ${time}`;
export const escapeTakesBack = (what: string) => `${what}. Press Escape to cancel.`;
export const enterWritesEscapeTakesBack = (what: string) =>
  `${what}. Press Enter to confirm or Escape to cancel.`;
export const flagsOfTheText = "Timed actions";
export const letGo = "release";
export const moveItInTime = "Move in time";
export const earlierBy = (span: string) => `${span} earlier`;
export const laterBy = (span: string) => `${span} later`;
export const takeLineOut = "Remove this action";

// Two runs side by side

export const asItWas = "Original run";
export const besideAsItWas = "In the original";
export const thisRunOf = (protocol: string) => `This run: ${protocol}`;
export const checksOf = (run: string) => `Checks: ${run}`;
export const showThePanel = "Side panel";
export const sideBySideTitle = (what: string) => `Side by side: ${what}`;
export const sameSoFar =
  "Both runs get the same faults at the same times. So far they behave the same.";
export const forkedAt = (time: string) =>
  `Forked at ${time}. Now change something in this run, and see where it diverges from the original.`;
export const sameUntil = "The runs diverge at";
export const nothingHappens = "nothing happens";
export const onStage = "In this run:";

// Times and speeds

export const inMinutes = (minutes: number) => `in ${minutes} min`;
export const inMilliseconds = (milliseconds: number) => `in ${milliseconds} ms`;
export const inSeconds = (seconds: string) => `in ${seconds} s`;
export const realTime = "real time";
export const slowMotion = "slow motion";
export const timeLapse = "time-lapse";

// Goals

export const goals = "Goals";
export const yourGoal = "Your goal";
export const yourGoals = "Your goals";
export const goalsReached = (reached: number, all: number) => `${reached} of ${all} reached`;
export const reachedBefore = "reached in an earlier run";
export const reachedAt = (time: string) => `reached at ${time}`;

// Dragging messages and nodes

export const duplicateHere = "Duplicate here";
export const messageMoves =
  "Drag along the path to delay the message, or off it to drop it. Hold Shift to duplicate it.";
export const nodeMoves = (name: string) =>
  `Moving ${name} changes only the picture. Press Escape to cancel.`;
export const nodeMovesByKeys = (name: string) =>
  `The arrow keys move ${name}, further with Shift. Press Enter to confirm or Escape to cancel.`;

// The header

export const chooseAnotherRunThan = (title: string) => `${title}: open another scenario`;
export const aRun = "Untitled scenario";
export const shareThisRun = "Share this run";
export const sendTheFile = "To share a recording, send its file.";
export const share = "Share";
export const shareWhat = "this run";
export const themeButton = "Change the theme: light, dark or system";
export const lightOrDark = "Change the theme";
export const keysAndHelp = "Help and shortcuts";
export const more = "More";
export const thisRunHeading = "This run";
export const networkMenu = "Network faults…";
export const clientsMenu = "Send an operation or a command…";
export const takeItWithYouMenu = "Share and export…";
export const openARecordingMenu = "Open a recording…";
export const checkAHistoryMenu = "Check a history…";
export const talkMenu = "Projector mode";
export const themeMenu = "Change the theme";

// Menus

export const stepBackInMenu = "‹ Back";
export const whyLastStep = "Explain its last step…";
export const whyNotWaitedFor = "What is it waiting for?";
export const nodesBackInPlace = "The nodes are back in their original positions.";
export const putTheNodesBack = "Reset the node positions";
export const moveNodeHelp =
  "This changes only the picture, not the run. You can also drag the node.";
export const move = "Move…";
export const whatItKnowsMenu = "Show its state…";
export const linkBetween = (a: string, b: string) => `Link ${a} – ${b}`;
export const moveTheWall = "Change the partition…";
export const whyWasItSent = "Why was it sent?";
export const chooseARun = "Open a scenario";
export const typeAWordToGoThere = "Type a word to jump to the next scenario that contains it.";

// Comparing protocols and bugs

export const withMistake = (name: string) => `With ${name}`;
export const withThatMistake = "With the bug";
export const withoutMistake = (name: string) => `Without ${name}`;
export const withoutThatMistake = "Without the bug";
export const givenUp = "Operations timed out";
export const perAnswer = "Messages per operation";
export const delaysToAnAnswer = "Median message delays per operation";
export const syncsOfDisks = "Disk syncs";
export const syncsBeforeAnAnswer = "Median disk syncs per operation";
export const waitForAnAnswer = "Median latency";
export const waitAtWorst = "Maximum latency";
export const leaders = "Leaders";
export const protocolsHelp = (end: string) =>
  `Each protocol runs with the same clients, seed and faults until ${end}.`;
export const duringThePartition = "During the partition";
export const partitionTableHelp =
  "No protocol can answer on both sides and never return a stale value. The time to converge starts when the partition heals, with the clients stopped. A dash means that the replicas still differ.";
export const sideWith = (servers: string) => `Side with ${servers || "no server"}`;
export const sideColumns = ["Answered", "Stale reads", "Lost writes"];
export const timeToConverge = "Time to converge";
export const latencyBefore = "Latency before it";
export const withAnotherProtocol = "With another protocol";
export const nothingComparable =
  "No other protocol offers the same operations or solves the same problem.";
export const linesBecomeComments =
  "When you switch, captions and lines that the other protocol does not understand become comments. Switching back restores them.";
export const playingTheOthers = "Running the other protocols…";
export const mistakesHelp = "With or without a bug";
export const mistake = "Bug";
export const withoutIt = "Without";
export const withIt = "With";
export const compare = "Compare";
export const sideBySide = "Side by side";
export const underProtocol = (protocol: string) => `In ${protocol}`;
export const sideBySideWith = (what: string) => `Side by side with ${what}`;
export const nowProtocol = (protocol: string) => `Switched to ${protocol}.`;
export const nowProtocolAside = (protocol: string, lines: number) =>
  `Switched to ${protocol}. ${counted(lines, "line became a comment", "lines became comments")}.`;
export const switchTo = (protocol: string) => `Switch to ${protocol}`;
export const switchProtocol = "Switch";
export const allHoldTick = "✓ pass";
export const violatedCross = (count: number) => `× ${amount(count)} violated`;

// What a fault models

export const tolerates = (protocol: string) => `${protocol} tolerates this fault.`;
export const doesNotTolerate = (protocol: string, what: string) =>
  `${protocol} does not tolerate this fault. ${what}`;

// Results of the action bar

export const ruleOnAgain = "The bug is fixed, and the same faults have been replayed.";
export const endGone = "The “end” line was removed, so the run continues.";
export const reportHead = "The Happens-Before engine stopped.";
export const reportError = (message: string) => `Error: ${message}`;
export const reportAt = (time: number) => `Time: ${time} µs`;
export const reportBrowser = (browser: string) => `Browser: ${browser}`;
export const reportText = "Scenario:";
export const reportCopied = "The report was copied to the clipboard.";
export const notCopied = "The browser did not allow copying to the clipboard.";

// Where two runs diverge

export const clientAsks = (who: string, what: string) => `${who} sends ${what}`;
export const clientAnswered = (who: string, what: string) => `${who} gets the reply to ${what}`;
export const clientWaits = (who: string) => `${who} is still waiting`;

// Partitions

export const drawBetweenTheNodes = "Draw a line between the nodes.";
export const thisSide = "Side A";
export const thatSide = "Side B";
export const reachesBothSides = "Both";
export const allOnOneSide = "Put at least one node on each side.";
export const cutCounts = (one: number, all: number, other: number) =>
  `Partition: ${one} of ${all} against ${other}`;
export const drawTheLineInstead = "Draw a line instead";
export const sameSidesDragOn = "The same nodes are still on each side. Keep dragging.";
export const messageDragHint = "drag it along its path to delay it, or off its path to drop it";
export const escapeCancels = (hint: string) => `${hint} Press Escape to cancel.`;

// The player

export const nothingToRunYet = "There is nothing to run yet. Start with one of these:";
export const fileCannotBeRead = (file: string) => `Could not read ${file}.`;
export const fileHoldsNoRun = (file: string) =>
  `${file} does not contain a scenario or a recording.`;
export const whatClientsSawUpTo = (time: string) => `Client history up to ${time}`;
export const stillOnly =
  "WebAssembly is not allowed here, so this is a still picture. The run's events are listed below it.";
export const anOlderVersion = "an older version";
export const playsDifferently = "The run is different here.";
export const differsFrom = (time: string) => `The runs differ from ${time} on.`;
export const madeWith = (made: string, here: string, how: string) =>
  `This link was made with ${made}, and this site runs ${here}. ${how}`;
export const engineStoppedHeadline = "The engine stopped. Your scenario is safe.";
export const engineStoppedTextSafe = (reason: string) =>
  `The engine stopped: ${reason}. Your scenario is safe.`;
export const violatedStatement = (statement: string) => `Violated: ${statement}`;
export const runStoppedAt = (limit: string) => `The run stopped, because it reached ${limit}.`;
export const runEndsAt = (time: string) => `The run ends at ${time}.`;
export const goalReached = (goal: string) => `Goal reached: ${goal}`;
export const themeOfTheSystem = "The theme now follows your system.";
export const themeIs = (theme: string) => `The theme is now ${theme}.`;
export const loadingTheEngine = "Loading the engine…";
export const engineUnavailable = "The engine could not be downloaded, so this is only a picture.";
export const protocolNotFetched =
  "Could not download the engine for this protocol. Check your connection and try again.";
export const textAndChecks = "Scenario and checks";

// Questions

export const guessedRight = (guess: string) => `You predicted “${guess}”, which is right.`;
export const guessedWrong = (guess: string, truth: string) =>
  `You predicted “${guess}”, but the answer is “${truth}”.`;
export const yourGuessFirst = "Make a prediction";
export const playOn = "Continue";

// Files

export const recordedRunWatched = "This is a recording, so you can watch it but not change it.";
export const errorInFile = (file: string, line: number, message: string) =>
  `${file}, line ${line}: ${message}`;

// Share and export

export const mermaidDiagram = "Mermaid diagram";
export const saveAsMermaid = "Save the run as a Mermaid diagram";
export const shivizLog = "ShiViz log";
export const saveAsShiViz = "Save the run as a ShiViz log";
export const jepsenHistory = "Jepsen history";
export const saveAsJepsen = "Save the client history in Jepsen's format";
export const recordingInJson = "Recording (JSON)";
export const saveAsRecording = "Save the run as a recording in JSON Lines";
export const savedAs = (file: string) => `Saved as ${file}.`;
export const notMade = "Could not create the file.";
export const pictureNotRead = "Could not read the image.";
export const giveTwoTimes = "Enter a start time and a later end time, in seconds.";
export const filmAtMost = (seconds: number, until: string) =>
  `An animation can last up to ${seconds} s. At this speed, it must end by ${until} s.`;
export const filmFrom = "From (s)";
export const filmTo = "To (s)";
export const saveAsGif = "Save as GIF";
export const filmLength = (seconds: string, frames: number, span: string) =>
  `The animation lasts ${seconds} s and has ${frames} frames. Each second shows ${span} of simulated time.`;
export const frameOf = (frame: number, frames: number) => `Frame ${frame} of ${frames}`;
export const makingTheFilm = "Creating the animation";
export const noCanvas = "This browser does not allow drawing on a canvas.";
export const fileNotFetched = (address: string, status: number) =>
  `Could not load ${address} (${status}).`;
export const noPicture = "The engine did not produce a picture.";
export const noPng = "This browser could not create the PNG.";
export const notCopiedSelectIt =
  "The browser did not allow copying. Select the text and copy it yourself.";
export const linkHeading = "Link";
export const linkTooLong = "This scenario is too long for a link. Save it as a file instead.";
export const aLink = "Link";
export const linkExplained =
  "The link opens this exact run, paused at this moment. Nothing is uploaded, because the link itself contains the scenario.";
export const linkOfThisRun = "Link to this run";
export const copyTheLink = "Copy the link";
export const linkCopied = "The link was copied to the clipboard.";
export const textHeading = "Scenario";
export const theText = "Scenario";
export const saveTheText = "Save the scenario as a file";
export const pictureAndFilm = "Picture and animation";
export const pictureOfThisMoment = (time: string) => `Picture at ${time}`;
export const saveAsSvg = "Save as SVG";
export const saveAsPng = "Save as PNG";
export const aFilm = "Animation";
export const oneFile = "Offline page";
export const oneFileThatPlays = "Offline page";
export const oneFileExplained =
  "One HTML file of a few megabytes contains the player and this run. It needs no network or server.";
export const saveAsHtml = "Save as HTML";
export const inAPageOfYours = "Embed in your page";
export const tagsForAPage = "Embed code";
export const copyTheTags = "Copy the embed code";
export const tagsCopied = "The embed code was copied to the clipboard.";
export const showHowItLooks = "Show a preview";
export const hideIt = "Hide the preview";
export const previewOfTheTags = "Preview of the embedded run";
export const inARustTest = "Rust test";
export const rustTestExplained =
  "The test replays this exact run, and fails if a check or an expectation fails.";
export const aTestInRust = "Code of the Rust test";
export const copyTheTest = "Copy the test";
export const testCopied = "The test was copied to the clipboard.";
export const forOtherTools = "For other tools";
export const otherToolsExplained = "Export the run up to this moment in another tool's format.";
export const nothingWasSaved = "You stopped the export, so nothing was saved.";
export const dialogNotFetched = "Could not load this feature. Check your connection and try again.";
export const couldNotBeMade = "Could not create the file.";

// The scenario's source

export const editorNotFetched = "Could not load the editor. Check your connection and try again.";
export const recordedFromThisText = "Recorded scenario";
export const thisRunIsThisText = "Scenario";
export const undo = "Undo";
export const redo = "Redo";
export const forkHelp = "Keep a copy of this run, to compare with your next changes";
export const fork = "Fork";
export const copy = "Copy";
export const textCopied = "The scenario was copied to the clipboard.";
export const notCopiedSelectText =
  "The browser did not allow copying. Select the scenario and copy it yourself.";
export const whatLineModels = (line: number) => `Explain the fault on line ${line}`;
export const goToLine = (line: number) => `Go to the time of line ${line}`;
export const countdownHelp = "Simulated time until this line runs";
export const captionFieldHelp = "This is filled in when the caption is shown";

// The self-test

export const textNotPlayed = "The scenario could not be run.";
export const playing = "Running…";
export const sameRunEachTime = "The run is the same every time.";
export const notTheSameRun = "The runs differ. This is a bug in the engine or in this browser.";
export const onStageAt = (time: string) => `This run at ${time}`;
export const playedFromTheText = "First replay";
export const playedOnceMore = "Second replay";
export const atItsEnd = "At the end of the run";
export const inTheGoldenFile = "Expected at the end";
export const digestExplained =
  "A digest is a hash of every step so far. A scenario gives the same digest in every browser, under Node and natively.";
export const theSame = "✓ matches";
export const notTheSame = "× differs";

// Links

export const linkFromNewerVersion = "This link was made by a newer version of the site.";
export const linkDamaged = "This link is damaged: part of it is missing or has been changed.";
export const linkTooMuchText = "The scenario in this link is too long.";

// The space-time diagram

export const givesUp = "gives up";
export const diagramHelpMouse =
  "Click an event to highlight what happened before it, and Shift-click another to compare the two. Drag to pan, and hold Ctrl while scrolling to zoom.";
export const cutInconsistent = ", inconsistent";
export const cutNumber = (number: number, suffix: string) => `cut ${number}${suffix}`;
export const downSince = (time: string) => `down since ${time}`;
export const diagramHelpTouch =
  "Tap an event to highlight what happened before it. Drag to pan and pinch to zoom.";
export const noStamps = "No timestamps";
export const lamportClocks = "Lamport clocks";
export const vectorClocks = "Vector clocks";
export const hybridClocks = "Hybrid clocks";
export const anEvent = "an event";
export const eventAt = (event: string, time: string) => `${event}, at ${time}.`;
export const stampIs = (stamp: string) => `Its timestamp is ${stamp}.`;
export const eventsOnNodes = (events: number, nodes: number) =>
  `${counted(events, "event", "events")} on ${counted(nodes, "node", "nodes")}`;
export const happenedBeforeIt = (events: string) => `${events} happened before it.`;
export const itHappenedBefore = (events: string) => `It happened before ${events}.`;
export const zoomInToSeeEach =
  "There are too many events to show individually. Zoom in to see them.";
export const spaceTimeDiagram = "Space-time diagram";
export const shownOfTheEvent = "Highlight the event's past or future";
export const past = "Past";
export const future = "Future";
export const whyItHappenedKey = "Explain why it happened (Y)";
export const moveRunToThisEvent = "Move the playhead to this event";
export const goThere = "Go there";
export const clear = "Clear";
export const stamps = "Timestamps";
export const zoomOutKey = "Zoom out (-)";
export const zoomInKey = "Zoom in (+)";
export const fitHelp = "Show the whole run so far (0)";
export const followHelp = "Keep the playhead in view";
export const follow = "Follow";
export const itsOperationHelp = "Show the client operation that led to this event";
export const itsOperation = "Show operation";
export const diagram = "diagram";
export const diagramKeys =
  "Enter selects the event at the playhead. The arrow keys then move along its lane and to its causes and effects, and Y explains why it happened. Press Enter again to highlight its future. Shift and Enter pins an event, to compare it with the next one that you select. With nothing selected, the arrow keys pan. Plus and minus zoom, and 0 shows the whole run.";

// The stage

export const noLeaderFor = (leader: string, span: string) =>
  `There has been no ${leader} for over ${span}. Why not?`;
export const stageHelp =
  "Click a node, a message or a link. Drag across the stage to partition the network.";
export const diagramHelp =
  "Click a node, a message or a link. Drag a line between the nodes to partition the network.";
export const flowsHelp =
  "Click a node or a link. Drag a line between the nodes to partition the network.";
export const lanesHelp = "Time runs from left to right. Click a node or a message to act on it.";
export const guessFirst = "Paused. Make a prediction.";
export const waitingForReader =
  "The run waits while you read. Use the arrow beside the caption to skip ahead.";
export const quietHelpStage = "≫ Fast-forwarding, because only heartbeats and timers are due.";
export const watchedHelp = (watched: string) => `${watched} Click a node to see its state.`;
export const stoppedAtTheEvent =
  "Paused at the event that violated the check. You can continue from here.";
export const stage = "Stage";
export const violatedWord = "Violated:";
export const cluster = "Cluster";
export const tapANode = "Tap a node";
export const tapANodeWhy = "to act on it";
export const sideOfAllNodes = (side: string) => `${side} of all nodes`;
export const signs = "Legend";
export const spaceTime = "Space-time";
export const pagesOfTheStage = "Pages of the stage";
export const playAgainFromTheText = "Restart the scenario";
export const copyAReport = "Copy a bug report";
export const fromTheStart = "Replay from the start";
export const playFromHere = "Play from here";
export const story = "Captions";
export const beforeTheCaptions = "Start";
export const previousCaption = "Previous caption";
export const nextCaption = "Next caption";
export const nothingMoreIsSaid = "No caption is coming up soon. Press Play, or inject a fault.";
export const logs = "Logs";
export const panels = "Panels";

// Projector mode

export const blank = "The screen is blank";

// The event log

export const eventsSoFar = (events: string, shown: number) =>
  `${events} events so far. These are the last ${shown} notable ones, newest first.`;
export const everyMessageAndTimer = "Include every message and timer";
export const events = "Events";
export const captionSaid = (caption: number, time: number) => `said ${caption} ${time}`;
export const eventNumber = (event: number) => `event ${event}`;

// Views

export const spaceTimeNotFetched =
  "Could not load the space-time view. Check your connection and try again.";
export const viewHeading = "View";

// Systems under load

export const controlsTab = "Controls";
export const changeParameters = "Change parameters";
export const controlsHelp = "Each change adds a line at the current time.";
export const applyChangesTo = "Apply changes to";
export const allNodes = "all nodes";
export const ownValues = (values: string) => `Exceptions: ${values}`;
export const measurements = "Measurements";
export const inTheLastSecond = "In the last second";
export const sinceTheStart = "Since the start";
export const perSecond = (count: string) => `${count}/s`;
export const measuredLoad = "Load";
export const goodput = "Goodput";
export const measuredErrors = "Errors";
export const queueDepth = "Queue depth";
export const measuredRequests = "Requests";
export const failedRequests = "Failed requests";
export const successRate = "Success rate";
export const meanLatency = "Mean latency";
export const medianLatency = "Median latency";
export const p99Latency = "p99 latency";
export const traces = "Traces";
export const tracedRequests = "Traced requests, newest first";
export const tracesHelp =
  "Choose a request to see its spans. A collector places them by each node's own clock, so clock skew can distort what really happened.";
export const noTracesYet = "No request has been traced yet at this point of the run.";
export const spansOf = (name: string) => `Spans of ${name}`;
export const startedAt = (time: string) => `started at ${time}`;

// The frame

export const runInAFrame = "A Happens-Before scenario";
export const runNeedsScripts = "This scenario needs JavaScript, which is switched off here.";

// The user's edits

export const nowText = (text: string) => `Changed to: ${text}`;
export const lineTakenOut = "The line was removed.";
export const lastChangeUndone = "The last change was undone.";
export const changeRedone = "The change was redone.";
export const seedFromTheStart = (seed: number) => `Restarted with seed ${seed}.`;
export const writtenAfterTheEnd = (action: string) =>
  `${action} comes after the end of the run. Continue to see it`;
export const writtenInThePast = (action: string, time: string) =>
  `Added ${action} at ${time}. The run after that will be replayed`;

// The user's own nodes

export const writeYourOwnNode = "Write your own node";
export const ownNodeSummary =
  "Write a node in JavaScript, and test it with Maelstrom's workloads under the simulator's faults.";
export const ownNodeKeywords =
  "bring code program editor javascript js maelstrom jepsen gossip glomers challenge workload";
export const codeTab = "Code";
export const codeOfTheNode = "The node's JavaScript";
export const codeKeys =
  "Ctrl+Enter runs the code. Tab indents. To leave the editor, press Escape and then Tab.";
export const runProgram = "Run";
export const stopProgram = "Stop";
export const programRuns = "The nodes' program is running…";
export const codeChanged = "The code has changed. Press Run or Ctrl+Enter to test it.";
export const codeRefused = (why: string) => `The code cannot be added to the scenario: ${why}`;
export const pressRun = "Press Run for a verdict, or play the run to watch it.";
export const workloadLabel = "Workload";
export const starterLoaded = (workload: string) => `Loaded the starter code for ${workload}.`;
export const libraryReference = "Library";
export const libraryHelp =
  'A program gets these functions from require("./node"). The last three are the methods of its key-value clients. Log with console.error.';
export const referenceLibrary = "The node library";
export const programLines = (lines: number) =>
  `Edit the program (${lines} ${lines === 1 ? "line" : "lines"})`;
export const verdictOfTheRun = "Verdict";
export const noViolation = (summary: string) => `No check is violated: ${summary}.`;
export const everyCheckHolds = "Every check holds.";
export const testFails = "The test fails.";
export const noVerdict = "There is no verdict.";
export const goToCodeLine = (line: number) => `Go to line ${line}`;
export const showMessagesOfResult = "Show its messages";
export const availabilityLabel = "Availability";
export const availabilityOf = (percent: number, ok: number, all: number) =>
  `${percent}% (${ok} of ${all})`;
export const messagesPerOperation = "Messages per operation";
export const replyLatency = "Reply latency";
export const stableLatency = "Stable latency";
export const latencySpread = (median: string, p99: string, max: string) =>
  `median ${median}, p99 ${p99}, max ${max}`;
export const bodyOrLog = "Message body or log";
export const searchNeedsWorkers =
  "Searching seeds for a program needs web workers, which cannot start here. Open the scenario in the playground.";
