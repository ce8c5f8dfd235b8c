// `node scripts/bench/benchmarks.mjs` measures everything in one run, keeps the results in
// bench/results.json and writes BENCHMARKS.md. With names, it measures only those and prints their
// tables. bench/README.md lists the names and the flags.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { cpus, totalmem } from "node:os";
import { parseArgs } from "node:util";
import { commandLine, Failure, output } from "../lib/stages.mjs";
import { details, summary } from "./report.mjs";

/** @typedef {import("./report.mjs").Results} Results */

const USAGE = "node scripts/bench/benchmarks.mjs [NAME...] [--quick-build | --write | --details]";
const RESULTS = "bench/results.json";
const PAGE = "BENCHMARKS.md";

/** The scripts that print their own reports, by the name that selects them. */
const SCRIPTS = {
  porcupine: "scripts/bench/porcupine.mjs",
  jobs: "scripts/bench/jobs.mjs",
  simpy: "scripts/bench/simpy.mjs",
  "page/size": "scripts/build/size.mjs",
  ...Object.fromEntries(
    ["first-frame", "first-visit", "frames", "figures", "load", "spacetime", "seek", "checks"].map(
      (name) => [`page/${name}`, `scripts/bench/${name}.mjs`],
    ),
  ),
};

/** What a script prints, even if it then fails because a number is too high. @param {string} file */
function printed(file) {
  console.error(`${file} ...`);
  const { stdout } = spawnSync(process.execPath, [file], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  if (stdout === "") throw new Failure(`${file} printed no result.`);
  return stdout.trim();
}

/** The results that a program prints as lines of JSON.
 * @param {string} command @param {string[]} args @returns {Results["lines"]} */
function linesOf(command, args) {
  console.error(`${args.join(" ")} ...`);
  const text = output(command, args);
  if (text === undefined) throw new Failure(`This failed: ${command} ${args.join(" ")}`);
  return (text.match(/^\{.*/gm) ?? []).map((line) => JSON.parse(line));
}

function machine() {
  const rustc = output("rustc", ["--version"])?.split(" ")[1] ?? "?";
  const hardware = `${cpus().length} cores of ${cpus()[0]?.model.trim()}`;
  const memory = Math.round(totalmem() / 2 ** 30);
  return `${hardware}, ${memory} GB, ${process.platform}, rustc ${rustc}, Node ${process.versions.node}`;
}

/** Without names, it measures everything.
 * @param {string[]} names @param {string} profile @returns {Results} */
function measure(names, profile) {
  /** @param {string} name */
  const isWanted = (name) =>
    names.length === 0 || names.some((it) => it === name || name.startsWith(`${it}/`));
  // The scripts come first, because they fail most easily.
  const scripts = Object.entries(SCRIPTS).filter(([name]) => isWanted(name));
  const reports = Object.fromEntries(scripts.map(([name, file]) => [name, printed(file)]));
  const native = names.filter((name) => !(name in SCRIPTS) && name !== "page" && name !== "wasm");
  const bench = `run --quiet --profile ${profile} --package happens-before-bench -- --json`;
  const lines = [
    ...(isWanted("wasm") ? linesOf(process.execPath, ["scripts/bench/wasm.mjs", "--json"]) : []),
    ...(native.length > 0 || names.length === 0
      ? linesOf("cargo", [...bench.split(" "), ...native])
      : []),
  ];
  return { machine: machine(), lines, reports };
}

commandLine(USAGE, () => {
  const flag = /** @type {const} */ ({ type: "boolean" });
  const { values, positionals } = parseArgs({
    options: { write: flag, details: flag, "quick-build": flag },
    allowPositionals: true,
  });
  const isStored = values.write === true || values.details === true;
  /** @type {Results} */
  const results = isStored
    ? JSON.parse(readFileSync(RESULTS, "utf8"))
    : measure(positionals, values["quick-build"] ? "quick" : "release");
  if (values.details || (!isStored && (positionals.length > 0 || values["quick-build"]))) {
    console.log(details(results));
    return;
  }
  writeFileSync(RESULTS, `${JSON.stringify(results, null, 1)}\n`);
  writeFileSync(PAGE, summary(results, readFileSync("bench/page.md", "utf8")));
  console.log(`Wrote ${PAGE} and ${RESULTS}.`);
});
