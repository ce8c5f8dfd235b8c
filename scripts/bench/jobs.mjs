// Times everyday jobs through each interface, on a small input and on one ten times as large, and
// prints one table. `node scripts/bench/jobs.mjs [WORD...] [--command FILE]` after `npm run package`.
// A word is the name of an interface, or a part of the titles of the jobs to time.
import { parseArgs } from "node:util";
import { commandJobs } from "./jobs/command.mjs";
import { crateJobs } from "./jobs/crates.mjs";
import { packageJobs } from "./jobs/package.mjs";
import { pageJobs } from "./jobs/page.mjs";
import { quantile } from "./tracing.mjs";

const LARGE = 10;
/** A job is repeated this often, unless its rounds have already taken `ENOUGH_S`. */
const ROUNDS = 5;
const ENOUGH_S = 3;

const { values, positionals: words } = parseArgs({
  options: { command: { type: "string" } },
  allowPositionals: true,
});

const INTERFACES = {
  Command: () => commandJobs(values.command),
  npm: packageJobs,
  Page: pageJobs,
  Rust: crateJobs,
};

/** @param {import("./jobs/job.mjs").Job} job @param {number} size */
async function median(job, size) {
  /** @type {number[]} */
  const times = [];
  while (times.length < ROUNDS && times.reduce((sum, it) => sum + it, 0) < ENOUGH_S)
    times.push(await job(size));
  return quantile(
    times.toSorted((a, b) => a - b),
    0.5,
  );
}

/** @param {number} value */
const rounded = (value) => value.toLocaleString("en", { maximumSignificantDigits: 2 });

const named = words.filter((word) => word in INTERFACES);
const parts = words.filter((word) => !(word in INTERFACES));

console.log("| Interface | Job | Small | Ten times as large | Ratio |\n|---|---|--:|--:|--:|");
for (const [name, jobs] of Object.entries(INTERFACES)) {
  if (named.length > 0 && !named.includes(name)) continue;
  for await (const [title, job] of jobs()) {
    if (parts.length > 0 && !parts.some((part) => title.includes(part))) continue;
    const [small, large] = [await median(job, 1), await median(job, LARGE)];
    const cells = [
      name,
      title,
      `${rounded(small)} s`,
      `${rounded(large)} s`,
      rounded(large / small),
    ];
    console.log(`| ${cells.join(" | ")} |`);
  }
}
process.exit();
