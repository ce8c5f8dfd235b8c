// The texts of the settings dialog and its fields.

import { counted } from "./counts.js";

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
export const inPercent = (name: string) => `${name} in percent`;
export const moreSettings = "More about the network, disks and failures";
export const duplicatedMessages = "Duplicated messages";
export const reorderedMessages = "Reordered messages";
export const bandwidth = "Bandwidth";
export const bandwidthHelp = "For example 100KB/s. Leave it empty for no limit.";
export const deliveryOrder = "Delivery order";
export const deliveryOrderHelp = "With fifo, a link delivers messages in the order they were sent.";
export const diskSync = "Disk sync";
export const timingModel = "Timing model";
export const timingHelp = "For example synchronous 50ms, partial 50ms gst 5s, or asynchronous.";
export const failureModel = "Failure model";
export const failuresHelp = "With crash-stop, a crashed node stays down.";
export const whenChangesApply = "When a change applies";
export const partsAreInTheDesign = "The parts and their settings are in the Design tab.";
export const forTheWholeRun = "For the whole run";
export const fromNowOn = "From now on";
export const onlyForTheWholeRun = "A change applies to the whole run.";
export const settingRemoved = (name: string) => `The scenario no longer has a “${name}” line.`;
export const parameters = "Parameters";
export const bugs = "Bugs";
export const bugsOfThisScenario = "This scenario's bugs";
export const otherBugs = "Other bugs";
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
