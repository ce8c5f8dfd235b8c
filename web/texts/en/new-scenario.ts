// The texts of the "New scenario" dialog.

export const newScenarioHelp =
  "Choose a protocol. It starts without faults, ready for you to break it.";
export const protocolList = "Protocols";
export const searchProtocols = "Search the protocols";
export const protocolExamples = "Search: consensus, lock, clocks…";
export const noProtocolMatches = "No protocol matches your search.";
