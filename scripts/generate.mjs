// Makes web/generated/ anew where its sources have changed, setting up what is missing.
import { GENERATE } from "./build/steps.mjs";
import { runStages } from "./lib/stages.mjs";

await runStages(GENERATE);
