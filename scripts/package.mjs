// `npm run package`: sets up what is missing and builds the npm package into package/: the site, the
// library and the native command. npm and pip run this when they install from git.
import { buildCommand } from "./build/command.mjs";
import { GENERATE, LIBRARY, QUICKJS, SITE } from "./build/steps.mjs";
import { withProgress } from "./lib/progress.mjs";
import { TOOLCHAIN } from "./lib/setup.mjs";
import { inBackground, runStages } from "./lib/stages.mjs";

// The command is compiled beside the engines, so that no core waits for a step with one thread.
const [commandBegins, command] = inBackground("command", () => buildCommand("quick"));
const stages = new Set([TOOLCHAIN, ...QUICKJS, commandBegins, ...GENERATE, SITE, command, LIBRARY]);
await runStages(withProgress([...stages]));
