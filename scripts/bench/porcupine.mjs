// Our checker beside Porcupine, on the histories that come with Porcupine and by its own
// benchmarks, in turn and each on one core: `node scripts/bench/porcupine.mjs [FOLDER]`. Needs Go,
// which fetches Porcupine unless a folder with a clone is named, here or in PORCUPINE. Both are timed
// twice: on a history that is already parsed, and from the file to the verdict.
import {
  chmodSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { output } from "../lib/stages.mjs";
import { quantile } from "./tracing.mjs";

const MODULE = "github.com/anishathalye/porcupine@v1.3.1";
const ROUNDS = 3;
const OURS = "run --quiet --release --package happens-before-bench -- files --json --files";
const THEIRS = "test -run ^$ -cpu 1 -benchtime 3x -bench ^Benchmark(EtcdJepsen|Kv[0-9])";
const RESULT = /^Benchmark(?:EtcdJepsen(\d+)|Kv(\d+)Clients?(Ok|Bad))\s+\d+\s+([\d.]+) ns\/op/gm;

/** @param {string} why @returns {never} */
function fail(why) {
  console.error(why);
  process.exit(1);
}

/** What a command prints. @param {string} command @param {string[]} words */
const said = (command, words) =>
  output(command, words) ?? fail(`this fails: ${command} ${words.join(" ")}`);

if (output("go", ["version"]) === undefined) fail("Go 1.20 or later is needed: https://go.dev/dl");
const download = () =>
  output("go", ["mod", "download", "-json", MODULE]) ??
  fail(`Go could not download ${MODULE}. Clone that version, and set PORCUPINE to its folder.`);
const folder = resolve(process.argv[2] ?? process.env["PORCUPINE"] ?? JSON.parse(download()).Dir);

/** Porcupine's benchmarks fail unless it comes to the verdict that they name. */
const source = readFileSync(join(folder, "porcupine_test.go"), "utf8");

/** A copy of Porcupine whose benchmarks read and parse their file again for each check. */
function copyThatReads() {
  const parsedOnce = /^(\tevents := parse\w+Log.*\n)([^]*?\tfor i := 0; i < b\.N; i\+\+ \{\n)/m;
  const moved = source.replaceAll(/^func bench(?:Jepsen|Kv)\([^]*?^\}/gm, (body) =>
    parsedOnce.test(body)
      ? body.replace(parsedOnce, "$2$1")
      : fail("Porcupine's benchmarks have changed"),
  );
  const copy = mkdtempSync(join(tmpdir(), "porcupine-"));
  cpSync(folder, copy, { recursive: true });
  // Go keeps its downloads read-only.
  for (const name of ["", ...readdirSync(copy, { recursive: true, encoding: "utf8" })])
    chmodSync(join(copy, name), 0o700);
  process.on("exit", () => rmSync(copy, { recursive: true }));
  writeFileSync(join(copy, "porcupine_test.go"), moved);
  return copy;
}
const THEIR_FOLDERS = /** @type {const} */ ([
  ["theirsParsed", folder],
  ["theirsFromFile", copyThatReads()],
]);

const PARTS = /** @type {const} */ ([
  "theirsParsed",
  "oursParsed",
  "theirsFromFile",
  "oursFromFile",
]);
/** Milliseconds. @typedef {Record<(typeof PARTS)[number], number[]>} Times */
/** By file. @type {Map<string, Times & { holds: boolean }>} */
const times = new Map();

/** Runs Porcupine's benchmarks, and returns their files. @param {(typeof THEIR_FOLDERS)[number]} which */
function timePorcupine([part, sources]) {
  const results = [...said("go", ["-C", sources, ...THEIRS.split(" ")]).matchAll(RESULT)];
  if (results.length === 0) fail(`${folder} has none of Porcupine's benchmarks`);
  return results.map(([, etcd, clients = "", kind = "", ns]) => {
    const kv = `kv/c${clients.padStart(2, "0")}-${kind.toLowerCase()}.txt`;
    const file = join(folder, "test_data", etcd ? `jepsen/etcd_${etcd}.log` : kv);
    const holds = etcd ? source.includes(`benchJepsen(b, ${Number(etcd)}, true)`) : kind === "Ok";
    const empty = { theirsParsed: [], oursParsed: [], theirsFromFile: [], oursFromFile: [], holds };
    /** @type {Times & { holds: boolean }} */
    const known = times.get(basename(file)) ?? empty;
    known[part].push(Number(ns) / 1e6);
    times.set(basename(file), known);
    return file;
  });
}

for (let round = 1; round <= ROUNDS; round += 1) {
  console.error(`round ${round} of ${ROUNDS}`);
  const [files = []] = THEIR_FOLDERS.map(timePorcupine);
  for (const line of said("cargo", [...OURS.split(" "), ...files]).match(/^\{.*/gm) ?? []) {
    const { setting, median, did } = JSON.parse(line);
    const [file, part] = setting.split(", ");
    const known = times.get(file) ?? fail(`${file} was not asked for`);
    // Porcupine passes a log without operations, where we have nothing to judge.
    const isEmpty = did === "unknown" && file === "etcd_095.log";
    if (did !== (known.holds ? "ok" : "violated") && !isEmpty)
      fail(`${file}: we say ${did}, Porcupine not`);
    if (part === "judged") known.oursParsed.push(median);
    if (part === "read and judged") known.oursFromFile.push(median);
  }
}

/** @param {number[]} values */
const middle = (values) =>
  quantile(
    values.toSorted((a, b) => a - b),
    0.5,
  );
const rows = [...times].map(([file, own]) => {
  if (own.oursParsed.length === 0) fail(`we cannot read ${file}`);
  return { file, holds: own.holds, ms: PARTS.map((part) => middle(own[part])) };
});

/** @param {string} name @param {string[]} cells */
const print = (name, cells) =>
  console.log(name.padEnd(32) + cells.map((cell) => cell.padStart(12)).join(""));
/** One line for these files. @param {string} name @param {typeof rows} own @param {(values: number[]) => number} of */
function row(name, own, of = middle) {
  const cells = PARTS.map((_, column) => of(own.map(({ ms }) => ms[column] ?? 0)).toFixed(3));
  print(name, cells);
}

print("", ["parsed", "", "from a file", ""]);
print("ms", ["Porcupine", "ours", "Porcupine", "ours"]);
const etcd = rows.filter(({ file }) => file.startsWith("etcd"));
for (const holds of [true, false]) {
  const own = etcd.filter((it) => it.holds === holds);
  const name = `${own.length} etcd logs, ${holds ? "ok" : "violated"}`;
  row(`${name}: median`, own);
  row(`${name}: sum`, own, (values) => values.reduce((sum, ms) => sum + ms, 0));
}
for (const it of rows) if (!etcd.includes(it)) row(it.file, [it]);
/** @param {number} column That of Porcupine. Ours is the next. */
const sooner = (column) =>
  rows.filter(({ ms }) => (ms[column + 1] ?? Infinity) < (ms[column] ?? 0)).length;
console.log(
  `the same verdict on all ${rows.length}; we are faster for ${sooner(0)} when parsed, and for ${sooner(2)} from the file`,
);
