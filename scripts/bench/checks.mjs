// How long checks of histories take in the module that the page loads, beside the native ones: the
// same files, drawn by the benchmark. `node scripts/bench/checks.mjs` after `npm run build`; prints
// a line for each workload, judges nothing.
import { mkdtempDisposableSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Failure, output } from "../lib/stages.mjs";

/** How often each is measured on both sides in turn: the speed of a machine changes within seconds,
 * and what is short falls into one of them. @type {Record<string, number>} */
const ROUNDS = {
  "register-log": 25,
  "kv-50-clients-ok": 5,
  "kv-50-clients-bad": 5,
  "kv-50-clients-few-values": 5,
  "list-append-20k": 3,
  "hundred-keys-100k": 3,
};
const BENCH = "run --quiet --release --package happens-before-bench -- --json".split(" ");
/** As much as the page allows at first, and how much of it at once. */
const STEPS_MAX = 50_000_000;
const STEPS = 1_000_000;
const WARM_MS = 500;

/** @type {typeof import("../../web/generated/checker.js")} */
const { initSync, Checker } = await import(
  new URL("../../web/generated/checker.js", import.meta.url).href
);
initSync({ module: readFileSync(new URL("../../web/generated/checker_bg.wasm", import.meta.url)) });

/** Milliseconds from the text to its verdict. @param {string} text */
function millis(text) {
  const begun = performance.now();
  const checker = new Checker(text, STEPS_MAX, "{}");
  while (!checker.advance(STEPS).done);
  const took = performance.now() - begun;
  checker.free();
  return took;
}

/** @param {number[]} values */
const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

/** The native side of a workload, a line for each setting; its histories go into the folder.
 * @param {string} name @param {string} folder
 * @returns {{ workload: string, setting: string, unit: string, median: number }[]} */
function native(name, folder) {
  const said = output("cargo", [...BENCH, "--keep", folder, name]);
  if (said === undefined) throw new Failure("the benchmark does not run");
  const lines = said.trim().split("\n");
  return lines.map((line) => JSON.parse(line)).filter(({ unit }) => unit === "ms");
}

/** @param {string} name @param {number} rounds */
function compare(name, rounds) {
  using folder = mkdtempDisposableSync(join(tmpdir(), "happens-before-checks-"));
  /** @type {Map<string, { here: number[], there: number[] }>} */
  const times = new Map();
  for (let round = 0; round < rounds; round += 1)
    for (const { workload, setting, median: there } of native(name, folder.path)) {
      const own = readdirSync(folder.path).filter((file) =>
        file.startsWith(`${workload}, ${setting}, `),
      );
      if (own.length === 0) continue;
      const texts = own.map((file) => readFileSync(join(folder.path, file), "utf8"));
      // A browser compiles quickly at first, and well only what runs for longer.
      const warmed = performance.now() + (round === 0 ? WARM_MS : 0);
      while (performance.now() < warmed) texts.forEach(millis);
      const title = `${workload} (${setting})`;
      const known = times.get(title) ?? { here: [], there: [] };
      known.here.push(median(texts.map(millis)));
      known.there.push(there);
      times.set(title, known);
    }
  for (const [title, { here, there }] of times) {
    const ratio = (median(here) / median(there)).toFixed(2);
    const [own, other] = [median(here), median(there)].map((value) => value.toFixed(2));
    console.log(`${title}: ${own} ms, ${ratio} of native ${other}`);
  }
}

for (const [name, rounds] of Object.entries(ROUNDS)) compare(name, rounds);
