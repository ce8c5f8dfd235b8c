// The texts of the dialogs that explain an event, a node's state, and why something has not happened.

import { counted } from "./counts.js";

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
export const readFromStateAt = (time: string) =>
  `This is based on the state of all nodes at ${time}, which no single node can see.`;
export const nothingIsBlocked = "Nothing is blocked.";
export const nothingIsBlockedWhy =
  "No client is waiting for a reply, and there is a leader if the protocol needs one.";
export const bodyOrLog = "Message body or log";
