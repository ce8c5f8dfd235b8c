// `npm run build:quickjs`: builds only the JavaScript engine, which cargo then puts into the command.
import { QUICKJS } from "./build/steps.mjs";
import { runStages } from "./lib/stages.mjs";

await runStages(QUICKJS);
