// Makes web/generated/ anew where its sources have changed, setting up what is missing.
import { GENERATE, SETUP } from "./lib/setup.mjs";
import { runStages } from "./lib/stages.mjs";

await runStages([...SETUP, ...GENERATE]);
