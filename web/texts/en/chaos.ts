// The texts of the chaos dialog.

export const chaosHelp =
  "Chaos injects random faults and later repairs them. It is one line of the scenario, and the same line always gives the same faults.";
export const intensity = "Intensity";
export const whichFaults = "Kinds of fault (leave all unchecked to get every kind)";
export const keepAMajority = "Keep a majority up and connected";
export const includeUntolerated = (protocol: string) =>
  `Include faults that ${protocol} does not tolerate`;
export const separateSeed = "Separate seed";
export const seedOfTheRun = "the scenario's seed";
export const changeTheChaosLine = "Update chaos";
export const addChaos = "Add chaos";
export const writeOutFaults = "Write out the faults";
export const removeChaos = "Remove chaos";
export const chaosLight = "An occasional fault";
export const chaosSteady = "There is usually a fault somewhere";
export const chaosHeavy = "Many faults at once";
export const chaosExtreme = "Almost no time without faults";
export const chaosRemoved = "Chaos was removed.";
export const chaosFrozen = "Each random fault now has its own line. The run is unchanged.";
