// The site's messages about addresses and the history checker.

export const whatHappens = "What happens";
export const firstRunInstead = (reason: string) =>
  `${reason} The default scenario has been opened instead.`;
export const recordingNotKept = "This browser no longer has the recording.";
export const noSuchRun = (nearest: string) =>
  `There is no scenario with that name. Did you mean ${nearest}?`;
export const checkAHistoryTitle = "Check a history · Happens-Before";
export const checkerNotFetched =
  "Could not load the history checker. Check your connection and try again.";
export const fileNotServed = (name: string) =>
  `${name} is no longer being served. Run happens-before open again.`;
