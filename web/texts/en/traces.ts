// The texts of the dialog of traced requests.

export const tracedRequests = "Traced requests, newest first";
export const tracesHelp =
  "Choose a request to see its spans. A collector places them by each node's own clock, so clock skew can distort what really happened.";
export const designTracesHelp =
  "Choose a request to see its calls. These are the latest ones, so rewind the run to see others.";
export const violatesACheck = (outcome: string) => `${outcome}, violates a check`;
export const noTracesYet = "No request has been traced yet at this point of the run.";
export const spansOf = (name: string) => `Spans of ${name}`;
export const startedAt = (time: string) => `started at ${time}`;
