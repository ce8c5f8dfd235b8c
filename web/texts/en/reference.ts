// The texts of the language reference.

export const referenceHelp =
  "A scenario has one statement on each line, in any order, and # begins a comment. Servers are called n1, n2 and so on, and clients c1, c2 and so on.";
export const designReferenceHelp =
  "A scenario has one statement on each line, in any order, and # begins a comment. Where an example has a node such as n1, write the name of a part, a region or an instance.";
export const searchReference = "Search the reference";
export const referenceExamples = "Search: partition, clock, expect…";
export const nothingInReference = "Nothing in the reference matches your search.";
export const referenceStatements = "Statements";
export const referenceActions = "Actions, which follow “at TIME” or “when EVENT:”";
export const referenceSelectors = "Words that select nodes";
export const referenceEvents = "Events, which follow “when”";
export const referenceDesignLines = "Lines of a design";
export const referenceSteps = "Steps, which follow “on PART TYPE:”";
export const referencePartSettings = "Settings, which follow “set PART”";
export const referenceCallSettings = "Settings, which follow “set CALLER->CALLEE”";
export const referenceMetrics = "Metrics, which follow “expect” or “expect PART”";
export const referenceProperties = "Properties, which follow “expect”, “always” or “never”";
export const referenceProtocol = (protocol: string) => `What ${protocol} adds`;
export const libraryHelp =
  'A program gets these functions from require("./node"). The last three are the methods of its key-value clients. Log with console.error.';
export const referenceLibrary = "The node library";
