// The texts of the history checker.

import { amount, counted } from "./counts.js";

export const checkerSilent = "The checker returned no result.";
export const noPictureYet = "There is no diagram yet.";
export const checkAHistory = "Check a history";
export const openAnother = "Open another file…";
export const backToTheRun = "Back";
export const backToTheRunWhere = "to the run";
export const pictureOfTheHistory = "Diagram of the history";
export const historyPictureKeys =
  "The arrow keys move between operations. Comma and full stop step through the linearization order. Plus and minus zoom.";
export const detailsHeading = "Details";
export const exampleStaleRead = "Example: a stale read";
export const exampleTwoKeys = "Example: a linearizable store";
export const ordersAgreeUpToHere = "all orders agree up to here";
export const ordersDifferFromHere = "the orders differ from here";
export const notLinearizable = "not linearizable";
export const linearizable = "linearizable";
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
export const stateAfterOperations = (operations: number) =>
  `After ${counted(operations, "operation", "operations")}, the state is`;
export const initialStateIs = "The initial state is";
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
export const initialState = "Initial state";
export const guessedFormat = (name: string) => `detected: ${name}`;
export const detectAutomatically = "detect automatically";
export const parserExpression =
  "Parser: a regular expression with the named groups host, clock and event";
export const delimiterOfExecutions = "Delimiter between executions, if there are several";
export const parseLog = "Parse the log";
export const isItLinearizable = "Is this history linearizable?";
export const dropAHistory =
  "Drop a file that records when each operation was invoked and what it returned. If no order of the operations explains the results, a diagram shows where and why.";
export const chooseAFile = "Choose a file…";
export const readableHistories =
  "The checker reads Jepsen histories (EDN, JSON or text), the console log of Jepsen's etcd test, Porcupine key-value logs and Maelstrom messages. ShiViz logs with vector clocks open as a run. For quorum tables, use the command happens-before quorum. Your file stays in this browser.";
export const lookingForAnOrder = "Searching for a valid order";
export const checkerStopped = (cause: string) =>
  `The checker stopped${cause}. It either hit a bug or ran out of memory. Your file is unchanged.`;
export const cannotBeChecked = "This file could not be checked";
export const holdsExecutions = (file: string, count: number) =>
  `${file} contains ${count} executions`;
export const whichExecution = "Which one do you want to see?";
export const firstWithoutAName = "The first (unnamed)";
export const goOnSearching = "Continue";
export const searchLonger = "Search five times longer";
export const goToTheFirstError = "Go to the first error";
export const onlyCounterexample = (count: number) => `Only the counterexample (${count})`;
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
export const noViolationFound = "no violation found";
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
