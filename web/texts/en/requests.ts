// The texts of the dialog that sends client operations and commands.

export const noClientsInThisRun = "This scenario has no clients yet. Add one to send an operation.";
export const addAClient = "Add a client";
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
export const asked = "Sent";
export const request = "Request";
export const answer = "Result";
export const lastOf = (shown: number, all: number) => `Showing the last ${shown} of ${all}.`;
export const gaveUp = "timed out, but may still take effect";
export const afterSpan = (span: string) => `after ${span}`;
export const waiting = "waiting";
