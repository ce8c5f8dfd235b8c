// `npm run build`: sets up what is missing and leaves the static site in dist/, then weighs it.
import { GENERATE, SITE, SIZE } from "./build/steps.mjs";
import { runStages } from "./lib/stages.mjs";

await runStages([...GENERATE, SITE, SIZE]);
