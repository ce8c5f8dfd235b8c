// Makes web/generated/ anew where its sources have changed, setting up what is missing.
import { GENERATE, SETUP } from "./setup.mjs";
import { runStages } from "./stages.mjs";

await runStages([...SETUP, ...GENERATE]);
