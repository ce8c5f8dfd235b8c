// Sets up what is missing, runs tests, and ends with a table of results. `npm test` runs the quick
// checks, and `npm run test:ci` the other checks of every push. `npm run test:all` runs both with all
// their seeds, and the long parts. After `--`, words choose parts by their name, or else checks whose
// name contains the word. `npm test` runs all of a part that is named.
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { commandLine, Failure } from "./lib/stages.mjs";
import { choose, listOf } from "./test/choose.mjs";
import { WANTS_SLOWEST } from "./test/report.mjs";
import { runParts } from "./test/runner.mjs";

const USAGE =
  "npm test -- [PART or WORD...] [--list] [--slowest] [--every-case] [--new-seeds | --first-seed NUMBER]";
/** New seeds begin below this. Some tests compute with their seed. */
const FIRST_SEED_MAX = 1_000_000_000;
const LARGER_SUITES = `These were the quick tests. There are larger suites:
  npm run test:ci    The other tests of every push: unit tests, random runs, the whole page and stored files
  npm run test:all   Both with all their seeds, and the long tests, which take a night`;

const { values, positionals } = commandLine(USAGE, () => {
  const read = parseArgs({
    options: {
      all: { type: "boolean" },
      ci: { type: "boolean" },
      list: { type: "boolean" },
      slowest: { type: "boolean" },
      "every-case": { type: "boolean" },
      "new-seeds": { type: "boolean" },
      "first-seed": { type: "string" },
    },
    allowPositionals: true,
  });
  if (!/^\d{1,9}$/.test(read.values["first-seed"] ?? "0"))
    throw new Failure(`--first-seed needs a whole number below ${FIRST_SEED_MAX}.`);
  return read;
});

if (values.all) {
  process.env["HAPPENS_BEFORE_ALL"] = "1";
  // The long tests play enough runs to repay optimising every crate.
  process.env["CARGO_PROFILE_DEV_OPT_LEVEL"] = "1";
}
if (values["every-case"]) process.env["HAPPENS_BEFORE_EVERY_CASE"] = "1";
if (values.slowest) process.env[WANTS_SLOWEST] = "1";
const firstSeed = values["new-seeds"] ? String(randomInt(FIRST_SEED_MAX)) : values["first-seed"];
if (firstSeed !== undefined) process.env["HAPPENS_BEFORE_FIRST_SEED"] = firstSeed;

// The parts read the environment.
const { CI_PARTS, QUICK_PARTS, SHORT_PARTS } = await import("./test/parts.mjs");
const { LONG_PARTS } = await import("./test/long-parts.mjs");
const { LINT_PARTS } = await import("./test/lint-parts.mjs");

/** The npm script, what it runs without words, and the parts that words choose from. */
function suite() {
  const all = [...SHORT_PARTS, ...LONG_PARTS];
  if (values.all) return { script: "test:all", usual: all, parts: all };
  if (values.ci) return { script: "test:ci", usual: CI_PARTS, parts: CI_PARTS };
  return { script: "test", usual: QUICK_PARTS, parts: SHORT_PARTS };
}
const { script, usual, parts } = suite();

if (values.list) {
  const named = [...(usual === QUICK_PARTS ? CI_PARTS : []), ...LINT_PARTS];
  console.log(`${listOf(usual)}\n\nOnly if you name them:\n${listOf(named)}`);
} else {
  const chosen =
    positionals.length === 0
      ? usual
      : commandLine(USAGE, () => choose(parts, positionals, LINT_PARTS));
  if (firstSeed !== undefined) {
    const words = positionals.map((word) => (word.includes(" ") ? `"${word}"` : word));
    const args = [...words, "--first-seed", firstSeed].join(" ");
    const note = `Random tests begin at seed ${firstSeed}. To repeat this run: npm run ${script} -- ${args}`;
    console.log(note);
    process.once("exit", () => console.log(note));
  }
  await runParts(chosen, chosen === QUICK_PARTS ? LARGER_SUITES : undefined);
}
