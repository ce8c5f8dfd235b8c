// `npm test`: sets up what is missing and runs the parts of the tests that are short enough to run
// often. `npm run test:all` runs all parts, with all seeds. Both end with a table of results.
// After `--`, words choose parts by their name, or else checks whose name contains the word.
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { commandLine, Failure } from "./lib/stages.mjs";
import { choose, listOf } from "./test/choose.mjs";
import { WANTS_SLOWEST } from "./test/report.mjs";
import { runParts } from "./test/runner.mjs";

const USAGE =
  "npm test -- [PART or WORD...] [--list] [--slowest] [--new-seeds | --first-seed NUMBER]";
/** New seeds begin below this. Some tests compute with their seed. */
const FIRST_SEED_MAX = 1_000_000_000;

const { values, positionals } = commandLine(USAGE, () => {
  const read = parseArgs({
    options: {
      all: { type: "boolean" },
      list: { type: "boolean" },
      slowest: { type: "boolean" },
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
if (values.slowest) process.env[WANTS_SLOWEST] = "1";
const firstSeed = values["new-seeds"] ? String(randomInt(FIRST_SEED_MAX)) : values["first-seed"];
if (firstSeed !== undefined) process.env["HAPPENS_BEFORE_FIRST_SEED"] = firstSeed;

// The parts read the environment.
const { SHORT_PARTS } = await import("./test/parts.mjs");
const { LONG_PARTS, OUTSIDE_CRATES } = await import("./test/long-parts.mjs");
const { LINT_PARTS } = await import("./test/lint-parts.mjs");
const parts = values.all ? [...SHORT_PARTS, ...LONG_PARTS] : SHORT_PARTS;
/** Released command lines, such as `npm test -- lint` and `npm test -- manifests`, name these. */
const onRequest = values.all ? LINT_PARTS : [...LINT_PARTS, OUTSIDE_CRATES];

if (values.list) {
  console.log(`${listOf(parts)}\n\nOnly if you name them:\n${listOf(onRequest)}`);
} else {
  const chosen = commandLine(USAGE, () => choose(parts, positionals, onRequest));
  if (firstSeed !== undefined) {
    const words = positionals.map((word) => (word.includes(" ") ? `"${word}"` : word));
    const args = [...words, "--first-seed", firstSeed].join(" ");
    const again = `npm run ${values.all ? "test:all" : "test"} -- ${args}`;
    const note = `Random tests begin at seed ${firstSeed}. To repeat this run: ${again}`;
    console.log(note);
    process.once("exit", () => console.log(note));
  }
  await runParts(chosen);
}
