// Our side of the benchmark in wasm, under Node and in Chromium, beside the same code natively, in
// turn: `node scripts/bench/wasm.mjs [--json] [--quick]`. Each has done the same once before it is
// measured. The module is compiled as the page's engine is.
import { readFileSync } from "node:fs";
import { launchChromium } from "../lib/chromium.mjs";
import { Failure, output, run } from "../lib/stages.mjs";
import { TARGET_DIR, WASM_TARGET } from "../build/wasm-build.mjs";

const JSON_LINES = process.argv.includes("--json");
const QUICK = process.argv.includes("--quick");
const ROUNDS = QUICK ? 1 : 7;
const CRATE = "happens-before-workloads";

/**
 * As the module numbers them: name, size, the size with `--quick`, what is counted.
 * @type {[string, number, number, string][]}
 */
const WORKLOADS = [
  ["raft-closed, 3 servers", 100_000, 1_000, "messages"],
  ["raft-closed, 5 servers", 100_000, 1_000, "messages"],
  ["raft-window, 3 servers", 300_000, 3_000, "messages"],
  ["raft-window, 5 servers", 300_000, 3_000, "messages"],
  ["raft-events, all invariants on", 20_000, 1_000, "commands"],
  ["raft-events, invariants off", 20_000, 1_000, "commands"],
  ["messages, 2 clients", 300_000, 3_000, "messages"],
  ["messages, 4 clients", 300_000, 3_000, "messages"],
  ["gossip, 100 nodes", 200_000, 10_000, "messages"],
  ["exploration, Raft", 8, 5, "states"],
  ["exploration, two-phase commit", 6, 3, "states"],
  ["exploration, Paxos", 2, 1, "states"],
  ["first-scenario", 600_000, 2_000, "steps"],
];

/** Milliseconds, the digest, and natively the count. @typedef {{ ms: number, digest: string, count?: string | undefined }} Took */
/** @typedef {(workload: number, size: number) => Took | Promise<Took>} Subject */

/** @param {bigint} digest */
const hex = (digest) => BigInt.asUintN(64, digest).toString(16).padStart(16, "0");

function built() {
  const what = ["--quiet", "--package", CRATE, "--lib", "--crate-type", "cdylib"];
  run("cargo", ["rustc", ...what, "--target", WASM_TARGET, "--profile", "wasm"]);
  return readFileSync(`${TARGET_DIR}/${WASM_TARGET}/wasm/happens_before_workloads.wasm`);
}

/** @param {Buffer} bytes @returns {Promise<Subject>} */
async function inNode(bytes) {
  const { instance } = await WebAssembly.instantiate(new Uint8Array(bytes));
  const work = instance.exports["work"];
  if (typeof work !== "function") throw new Failure("the module does not work");
  return (workload, size) => {
    const before = process.cpuUsage();
    const digest = work(workload, size);
    const { user, system } = process.cpuUsage(before);
    return { ms: (user + system) / 1000, digest: hex(digest) };
  };
}

/** @param {Buffer} bytes @param {import("@playwright/test").Page} page @returns {Promise<Subject>} */
async function inPage(bytes, page) {
  await page.evaluate(async (text) => {
    const { instance } = await WebAssembly.instantiate(Uint8Array.fromBase64(text));
    Reflect.set(globalThis, "work", instance.exports["work"]);
  }, bytes.toString("base64"));
  return (workload, size) =>
    page.evaluate(
      ([which, much]) => {
        const begun = performance.now();
        const digest = Reflect.get(globalThis, "work")(which, much);
        const ms = performance.now() - begun;
        return { ms, digest: BigInt.asUintN(64, digest).toString(16).padStart(16, "0") };
      },
      [workload, size],
    );
}

// With the benchmark, for then the core that was built for that does.
run("cargo", ["build", "--quiet", "--release", "-p", CRATE, "-p", "happens-before-bench"]);
/** @type {Subject} */
const native = (workload, size) => {
  const said = output("target/release/happens-before-work", [String(workload), String(size)]);
  const [ms, digest, count] = (said ?? "").trim().split(" ");
  if (!digest) throw new Failure("the native workloads do not run");
  return { ms: Number(ms), digest, count };
};

const browser = await launchChromium();
const module = built();
/** @type {[string, Subject][]} */
const subjects = [
  ["native", native],
  ["wasm in Node", await inNode(module)],
  ["wasm in Chromium", await inPage(module, await browser.newPage())],
];

/** @param {number[]} values */
const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

for (const [workload, [name, full, quick, counts]] of WORKLOADS.entries()) {
  const size = QUICK ? quick : full;
  const times = subjects.map(() => /** @type {number[]} */ ([]));
  let [digest, count] = ["", ""];
  for (let round = 0; round <= ROUNDS; round += 1) {
    for (const [place, [subject, measure]] of subjects.entries()) {
      const took = await measure(workload, size);
      digest ||= took.digest;
      count ||= took.count ?? "";
      if (took.digest !== digest) throw new Failure(`${name}: ${subject} comes to another result`);
      if (round > 0) times[place]?.push(took.ms);
    }
  }
  const own = median(times[0] ?? []);
  for (const [place, [subject]] of subjects.entries()) {
    const values = times[place] ?? [];
    const line = {
      workload: "wasm",
      setting: name,
      subject,
      unit: "ms",
      median: median(values),
      min: Math.min(...values),
      max: Math.max(...values),
      ratio: place === 0 ? {} : { native: own / median(values) },
      did: `${count} ${counts}`,
      digest,
    };
    const speed = place === 0 ? "" : `, ${(own / line.median).toFixed(2)} of the native speed`;
    console.log(
      JSON_LINES
        ? JSON.stringify(line)
        : `${name}, ${subject}: ${line.median.toFixed(1)} ms${speed} · ${line.did} · ${digest}`,
    );
  }
}
await browser.close();
