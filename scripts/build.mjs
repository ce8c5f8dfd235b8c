// `npm run build`: sets up what is missing and leaves the static site in dist/, then weighs it.
import { GENERATE, SETUP, SITE, SIZE } from "./lib/setup.mjs";
import { runStages } from "./lib/stages.mjs";

await runStages([...SETUP, ...GENERATE, SITE, SIZE]);
