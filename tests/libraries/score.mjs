// The benchmark of bugs: runs each bug's test with the default settings and, if that passes, with ten times
// the seeds. README.md says how to use it.
import { execFileSync, spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { Failure, ROOT } from "../../scripts/lib/stages.mjs";
import { tonights } from "../nightly.mjs";
import { CARGO_ENV } from "./cargo.mjs";
import { LISTS } from "./lists.mjs";
import { plant } from "./plant.mjs";

/** @typedef {import("./lists.mjs").Bug} Bug */

const RESULTS = join(ROOT, "tests/libraries/results.tsv");
const HEADING = "library\tbug\tfound\tseed";
/** An effort's name, and the variables that choose its runs. @typedef {[string, Record<string, string>]} Effort */
/** The harness's default seeds, also for a test that asks for fewer. @type {Effort} */
const DEFAULT = ["default", { HAPPENS_BEFORE_SEEDS: "0..100" }];
/** @type {Effort} */
const TENFOLD = ["tenfold", { HAPPENS_BEFORE_SEEDS: "100..1000" }];

/** The test binaries that have been built. @type {Map<string, string>} */
const binaries = new Map();

/** Builds a test binary, and returns its path. @param {string} folder @param {string} name */
function build(folder, name) {
  const manifest = join(ROOT, "tests/libraries", folder, "Cargo.toml");
  const words = ["test", "--no-run", "--quiet", "--message-format", "json-render-diagnostics"];
  const messages = execFileSync("cargo", [...words, "--manifest-path", manifest, "--test", name], {
    env: { ...process.env, ...CARGO_ENV },
    maxBuffer: Infinity,
  });
  const artifacts = String(messages).trimEnd().split("\n");
  return String(artifacts.map((line) => JSON.parse(line).executable).findLast(Boolean));
}

/**
 * Runs a bug's test, and returns its report if it fails. It stops there, before the failure is shrunk.
 * @param {Bug} bug @param {Effort[1]} runs @returns {Promise<string | undefined>}
 */
function search(bug, runs) {
  const [folder = "", binary = "", test = ""] = bug.test.split(" ");
  const env = { ...process.env, PLANTED_BUG: bug.name, HAPPENS_BEFORE_SEEDS: undefined, ...runs };
  const path = binaries.get(binary) ?? build(folder, binary);
  binaries.set(binary, path);
  const child = spawn(path, [test, "--exact", "--include-ignored"], { env });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (/** @type {string} */ text) => {
      output += text;
      if (/^Replay: .*\n/m.test(output)) child.kill();
    });
  return new Promise((resolve, reject) =>
    child.on("close", () => {
      if (output.includes("test result: ok. 1 passed")) resolve(undefined);
      else if (output.includes("Replay: ") && output.includes(bug.symptom ?? "")) resolve(output);
      else reject(new Failure(`${bug.name}: the test fails for another reason:\n${output}`));
    }),
  );
}

/** The efforts that confirm a row of results.tsv. Of the further seeds, they play only the run that
 * found the bug. @param {string | undefined} row @returns {Effort[]} */
function effortsToConfirm(row = "") {
  const [, , found, run = ""] = row.split("\t");
  return found === "tenfold" ? [DEFAULT, [found, { HAPPENS_BEFORE_SEED: run }]] : [DEFAULT];
}

/** The least effort that finds a bug, the seed, and the violation. @param {Bug} bug @param {Effort[]} efforts */
async function measure(bug, efforts) {
  for (const [effort, runs] of efforts) {
    const report = await search(bug, runs);
    if (report === undefined) continue;
    const [, seed] = /HAPPENS_BEFORE_SEED=(\S+)/.exec(report) ?? [];
    return { effort, seed, violation: /^(?:.*: violated|\w+ panicked).*\n.*/m.exec(report)?.[0] };
  }
  return { effort: "missed", seed: "-", violation: "" };
}

const { values, positionals } = parseArgs({
  options: { update: { type: "boolean" }, replay: { type: "boolean" } },
  allowPositionals: true,
});
if (values.update && values.replay)
  throw new Failure("--update needs the whole search, so leave out --replay.");
const rows = readFileSync(RESULTS, "utf8").trimEnd().split(/\r?\n/).slice(1);
const results = new Map(rows.map((row) => [row.split("\t", 2).join("\t"), row]));
const all = LISTS.flatMap(({ library, bugs }) => bugs.map((bug) => ({ library, bug })));
const named = all.filter(
  ({ library, bug }) => positionals.includes(library) || positionals.includes(bug.name),
);
const usual = values.replay ? tonights(all) : all;
const chosen = positionals.length > 0 ? named : usual;
if (chosen.length === 0)
  throw new Failure(`no library or bug is called ${positionals.join(" or ")}`);

LISTS.forEach(plant);
const counts = { default: 0, tenfold: 0, missed: 0, changed: 0 };
for (const { library, bug } of chosen) {
  const [key, start] = [`${library}\t${bug.name}`, performance.now()];
  const efforts = values.replay ? effortsToConfirm(results.get(key)) : [DEFAULT, TENFOLD];
  const { effort, seed, violation } = await measure(bug, efforts);
  const row = `${key}\t${effort}\t${seed}`;
  const seconds = Math.round((performance.now() - start) / 1000);
  console.log(`${row}\t${seconds} s\t${violation?.replace("\n", " ").slice(0, 160)}`);
  counts[/** @type {keyof counts} */ (effort)] += 1;
  if (results.get(key) !== row) counts.changed += 1;
  results.set(key, row);
}
console.log(
  `Of ${chosen.length} bugs, the default settings find ${counts.default}, ` +
    `and ten times the work finds ${values.replay ? "at least " : ""}${counts.default + counts.tenfold}.`,
);
if (values.update) {
  const known = all.flatMap(({ library, bug }) => results.get(`${library}\t${bug.name}`) ?? []);
  writeFileSync(RESULTS, [HEADING, ...known, ""].join("\n"));
} else if (counts.changed > 0) {
  console.error(`${counts.changed} results differ from results.tsv. --update records them.`);
  process.exitCode = 1;
}
