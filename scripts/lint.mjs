// `npm run lint`: sets up what is missing, and checks formatting, lints and types. After `--`, words
// choose parts and checks, as they do for `npm test`.
import { parseArgs } from "node:util";
import { commandLine } from "./lib/stages.mjs";
import { choose, listOf } from "./test/choose.mjs";
import { LINT_PARTS } from "./test/lint-parts.mjs";
import { runParts } from "./test/runner.mjs";

const USAGE = "npm run lint -- [PART or WORD...] [--list]";

const { values, positionals } = commandLine(USAGE, () =>
  parseArgs({ options: { list: { type: "boolean" } }, allowPositionals: true }),
);

if (values.list) console.log(listOf(LINT_PARTS));
else await runParts(commandLine(USAGE, () => choose(LINT_PARTS, positionals)));
