// The texts about a run that has not done its task.

export const diagnosing = "Working out what happened…";
export const notYet = "Not yet.";
export const wantedColumn = "Wanted";
export const reachedColumn = "This run";
export const readingsTable = "How this run differs from the goal";
export const worksEarlier = "You chose an action that works, but it has to come earlier.";
export const worksLater = "You chose an action that works, but it has to come later.";
export const hadNoEffect = (line: string) => `“${line}” had no effect.`;
export const tryAgain = "Try again";

export const checkCalled = (name: string) => `The check “${name}”`;
export const checkHolds = "holds";
export const checkViolated = "violated";
export const checkUndecided = "not violated";
export const isTrue = "yes";
export const isFalse = "no";
export const atTheEnd = (subject: string) => `${subject}, at the end`;
export const fieldOf = (node: string, field: string) => `${node}'s “${field}”`;
export const times = (count: number) => ["never", "once", "twice"][count] ?? `${count} times`;

const TOTALS: Readonly<Record<string, string>> = {
  answered: "Operations answered",
  refused: "Operations refused",
  committed: "Entries committed",
  messages: "Messages sent",
  "overall-errors": "Failed requests",
};
export const totalCalled = (name: string) =>
  TOTALS[name] ?? name.replaceAll("-", " ").replace(/^[a-z](?!\d)/, (it) => it.toUpperCase());

export const claimCalled = (property: string) =>
  property.replace(/^leader$/, "There is a leader").replace(/^leader (\S+)$/, "$1 is the leader");

/** The events that every protocol has. */
const EVENTS: Readonly<Record<string, string>> = {
  crash: "A node crashes",
  kill: "A process is killed",
  restart: "A node restarts",
  pause: "A process pauses",
  resume: "A paused process resumes",
  wipe: "A disk is wiped",
  drift: "A clock starts to drift",
  partition: "The network is partitioned",
  heal: "The network heals",
  answer: "A client gets its reply",
  "give-up": "A client gives up",
};

/** `about` is the protocol's description of the event. Its first clause says what happens. */
export function eventCalled(name: string, node: string, about: string | undefined): string {
  const what = about?.split(/[.:;](?: |$)/)[0] ?? EVENTS[name] ?? `The event “${name}”`;
  return node === "" ? what : `${what} (at ${node})`;
}

const COMPARISONS: Readonly<Record<string, string>> = {
  "<": "under ",
  "<=": "at most ",
  ">": "over ",
  ">=": "at least ",
  "!=": "not ",
};
export const compared = (operator: string, value: string) => (COMPARISONS[operator] ?? "") + value;
