// The texts of the self-test.

export const scenarioNotRun = "The scenario could not be run.";
export const playing = "Running…";
export const sameRunEachTime = "The run is the same every time.";
export const notTheSameRun = "The runs differ. This is a bug in the engine or in this browser.";
export const onStageAt = (time: string) => `This run at ${time}`;
export const firstReplay = "First replay";
export const secondReplay = "Second replay";
export const atItsEnd = "At the end of the run";
export const inTheGoldenFile = "Expected at the end";
export const digestExplained =
  "A digest is a hash of every step so far. A scenario gives the same digest in every browser, under Node and natively.";
export const theSame = "✓ matches";
export const notTheSame = "× differs";
