// `npm test`: sets up what is missing and runs the parts of the tests that are short enough to run
// often. `npm run test:all` runs all parts, with all seeds. Both end with a table of results.
// After `--`, words choose parts by their name, or else checks whose name contains the word.
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { commandLine, Failure } from "./lib/stages.mjs";
import { choose, runParts } from "./test/runner.mjs";

const USAGE = "npm test -- [PART or WORD...] [--list] [--new-seeds | --first-seed NUMBER]";
/** New seeds begin below this. Some tests compute with their seed. */
const FIRST_SEED_MAX = 1_000_000_000;

const { values, positionals } = commandLine(USAGE, () => {
  const read = parseArgs({
    options: {
      all: { type: "boolean" },
      list: { type: "boolean" },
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
const firstSeed = values["new-seeds"] ? String(randomInt(FIRST_SEED_MAX)) : values["first-seed"];
if (firstSeed !== undefined) process.env["HAPPENS_BEFORE_FIRST_SEED"] = firstSeed;

// The parts read the environment.
const { LONG_PARTS, SHORT_PARTS } = await import("./test/parts.mjs");
const parts = values.all ? [...SHORT_PARTS, ...LONG_PARTS] : SHORT_PARTS;

if (values.list) {
  for (const { name, checks } of parts)
    console.log(`${name}\n${checks.map((check) => `  ${check.name}`).join("\n")}`);
} else {
  const chosen = commandLine(USAGE, () => choose(parts, positionals));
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
