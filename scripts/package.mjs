// `npm run package`: sets up what is missing and builds the npm package into package/: the site, the
// library and the native command. npm and pip run this when they install from git.
import { buildCommand } from "./build/command.mjs";
import { GENERATE, LIBRARY, SETUP, SITE } from "./lib/setup.mjs";
import { runStages } from "./lib/stages.mjs";

await runStages([
  ...SETUP,
  ...GENERATE,
  SITE,
  { name: "command", run: () => buildCommand() },
  LIBRARY,
]);
