// Our checker beside Porcupine, on the histories that come with Porcupine and by its own benchmarks,
// in turn and each on one core: `node scripts/porcupine.mjs [FOLDER]`. Needs Go, which fetches
// Porcupine unless a folder with a clone is named. Ours reads, judges and explains; Porcupine's time
// is that of judging alone.
import { basename, join, resolve } from "node:path";
import { output } from "./stages.mjs";
import { quantile } from "./tracing.mjs";

const MODULE = "github.com/anishathalye/porcupine@v1.0.0";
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
const folder = resolve(
  process.argv[2] ?? JSON.parse(said("go", ["mod", "download", "-json", MODULE])).Dir,
);

/** Milliseconds by file. @type {Map<string, { ours: number[], theirs: number[], verdict: string }>} */
const times = new Map();
for (let round = 1; round <= ROUNDS; round += 1) {
  console.error(`round ${round} of ${ROUNDS}`);
  const results = [...said("go", ["-C", folder, ...THEIRS.split(" ")]).matchAll(RESULT)];
  if (results.length === 0) fail(`${folder} has none of Porcupine's benchmarks`);
  const files = results.map(([, etcd, clients = "", kind = "", ns]) => {
    const kv = `kv/c${clients.padStart(2, "0")}-${kind.toLowerCase()}.txt`;
    const file = join(folder, "test_data", etcd ? `jepsen/etcd_${etcd}.log` : kv);
    const known = times.get(basename(file)) ?? { ours: [], theirs: [], verdict: "" };
    known.theirs.push(Number(ns) / 1e6);
    times.set(basename(file), known);
    return file;
  });
  for (const line of said("cargo", [...OURS.split(" "), ...files]).match(/^\{.*/gm) ?? []) {
    const { setting, median, did } = JSON.parse(line);
    const known = times.get(setting) ?? fail(`${setting} was not asked for`);
    known.ours.push(median);
    known.verdict = did;
  }
}

/** @param {number[]} values */
const middle = (values) =>
  quantile(
    values.toSorted((a, b) => a - b),
    0.5,
  );
for (const [file, { ours, theirs, verdict }] of times) {
  if (ours.length === 0) fail(`we cannot read ${file}`);
  const [own, other] = [middle(ours), middle(theirs)];
  const ratio = `${(other / own).toFixed(2)} times as fast`;
  console.log(
    `${file}: ${verdict}, ${own.toFixed(3)} ms, Porcupine ${other.toFixed(3)} ms, ${ratio}`,
  );
}
