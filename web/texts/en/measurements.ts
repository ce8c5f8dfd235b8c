// The texts of the charts of costs, and the measurements of systems under load.

export const costsOverTime = "Costs over time";
export const messagesBetweenServers = "Messages between servers";
export const bytesBetweenServers = "Bytes between servers";
export const operationsCompleted = "Operations completed";
export const timeUnavailable = "Time unavailable";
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
