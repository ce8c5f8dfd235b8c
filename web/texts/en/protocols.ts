// The texts of the dialog that compares protocols and bugs.

import { amount, counted } from "./counts.js";

export const operationsTimedOut = "Operations timed out";
export const messagesPerAnswer = "Messages per operation";
export const delaysToAnAnswer = "Median message delays per operation";
export const syncsOfDisks = "Disk syncs";
export const syncsBeforeAnAnswer = "Median disk syncs per operation";
export const medianWait = "Median latency";
export const maximumWait = "Maximum latency";
export const leaders = "Leaders";
export const protocolsHelp = (end: string) =>
  `Each protocol runs with the same clients, seed and faults until ${end}.`;
export const whatIsNotCompared = "Lines of the scenario that are not judged here";
export const couldNotApply = (protocols: readonly string[], reason: string) =>
  `No figures for ${new Intl.ListFormat("en-GB").format(protocols)}, which could not apply ${reason}.`;
export const allFigures = "Show all figures";
export const fewerFigures = "Show fewer figures";
export const duringThePartition = "During the partition";
export const partitionTableHelp =
  "No protocol can guarantee both an answer on each side and no stale value, although one run may be lucky. The time to converge starts when the partition heals, with the clients stopped. A dash means that the partition has not healed, or that the replicas still differ.";
export const sideWith = (servers: string) => `Side with ${servers || "no server"}`;
export const sideColumns = ["Answered", "Stale reads", "Lost writes"];
export const timeToConverge = "Time to converge";
export const latencyBefore = "Latency before it";
export const withAnotherProtocol = "With another protocol";
export const nothingComparable =
  "No other protocol offers the same operations or solves the same problem.";
export const linesBecomeComments =
  "When you switch, captions and lines that the other protocol does not understand become comments. Switching back restores them.";
export const compareOthers = "Add the other comparable protocols";
export const playingTheOthers = "Running the other protocols…";
export const bugsHeading = "With or without a bug";
export const bugLabel = "Bug";
export const withoutIt = "Without";
export const withIt = "With";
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
