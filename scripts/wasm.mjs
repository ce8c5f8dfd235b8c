// Our side of the benchmark in wasm, under Node and in Chromium, beside the same code natively, in
// turn: `node scripts/wasm.mjs [--json] [--quick]`. Each has done the same once before it is
// measured. The module is built for speed, and as small as the page's engine is built.
import { readFileSync } from "node:fs";
import { launchChromium } from "./chromium.mjs";
import { Failure, output, ROOT, run } from "./stages.mjs";

const JSON_LINES = process.argv.includes("--json");
const QUICK = process.argv.includes("--quick");
const ROUNDS = QUICK ? 1 : 7;
const TARGET = "wasm32-unknown-unknown";
const CRATE = "happens-before-workloads";

/** As the module numbers them: name, size, the size with `--quick`. @type {[string, number, number][]} */
const WORKLOADS = [
  ["raft-closed, 3 servers", 100_000, 1_000],
  ["raft-window, 3 servers", 300_000, 3_000],
  ["raft-events, 5 servers", 20_000, 300],
  ["messages, 2 clients", 300_000, 3_000],
  ["exploration, 3 servers", 8, 5],
  ["first-scenario", 600_000, 2_000],
  ["gossip, 100 nodes", 200_000, 10_000],
  ["exploration, two-phase commit", 6, 3],
];

/** Milliseconds, and the digest. @typedef {{ ms: number, digest: string }} Took */
/** @typedef {(workload: number, size: number) => Took | Promise<Took>} Subject */

/** @param {bigint} digest */
const hex = (digest) => BigInt.asUintN(64, digest).toString(16).padStart(16, "0");

/** The module, built with one of the workspace's profiles. @param {string} profile */
function built(profile) {
  const what = ["--quiet", "--package", CRATE, "--lib", "--crate-type", "cdylib"];
  run("cargo", ["rustc", ...what, "--target", TARGET, "--profile", profile]);
  return readFileSync(`${ROOT}/target/${TARGET}/${profile}/happens_before_workloads.wasm`);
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
    const raw = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
    const { instance } = await WebAssembly.instantiate(raw);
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
  const [ms, digest] = (said ?? "").trim().split(" ");
  if (!digest) throw new Failure("the native workloads do not run");
  return { ms: Number(ms), digest };
};

const browser = await launchChromium();
const fast = built("checker");
/** @type {[string, Subject][]} */
const subjects = [
  ["native", native],
  ["wasm in Node", await inNode(fast)],
  ["wasm in Chromium", await inPage(fast, await browser.newPage())],
  ["wasm built small, in Node", await inNode(built("embed"))],
];

/** @param {number[]} values */
const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

for (const [workload, [name, full, quick]] of WORKLOADS.entries()) {
  const size = QUICK ? quick : full;
  const times = subjects.map(() => /** @type {number[]} */ ([]));
  let digest = "";
  for (let round = 0; round <= ROUNDS; round += 1) {
    for (const [place, [subject, measure]] of subjects.entries()) {
      const took = await measure(workload, size);
      digest ||= took.digest;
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
      digest,
    };
    const speed = place === 0 ? "" : `, ${(own / line.median).toFixed(2)} of the native speed`;
    console.log(
      JSON_LINES
        ? JSON.stringify(line)
        : `${name}, ${subject}: ${line.median.toFixed(1)} ms${speed} · ${digest}`,
    );
  }
}
await browser.close();
