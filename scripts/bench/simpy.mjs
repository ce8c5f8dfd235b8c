// A design of a shop in SimPy, in the command as an install builds it, and in the page's engine under
// Node, in turn and by CPU time: `node scripts/bench/simpy.mjs [COMMAND [ENGINE]]`. Needs Python 3
// and `npm run build`. It fails unless all three give the same latencies.
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildCommand, COMMAND } from "../build/command.mjs";
import { FULL, TARGET_DIR } from "../build/wasm-build.mjs";
import { loadBuild } from "../lib/builds.mjs";
import { run } from "../lib/stages.mjs";
import { timed } from "./jobs/job.mjs";
import { quantile } from "./tracing.mjs";

const [RATE, SECONDS, ROUNDS] = [2_000, 60, 5];
/** The two models draw different random numbers. */
const TOLERANCE = 0.03;
const VENV = join(TARGET_DIR, "peers/simpy");
const PYTHON = join(VENV, "bin/python");
const FILE = join(VENV, "shop.hb");
const SHOP = readFileSync("core/crates/protocols/src/system/tests/steady.hb", "utf8")
  .replace(/^set shoppers rate .*/m, `set shoppers rate ${RATE}`)
  .replace(/^end .*/m, `end ${SECONDS}s`);

/** The latencies are the mean, the median and the 99th percentile, in milliseconds.
 * @typedef {{ seconds: number, requests: number, latencies: number[] }} Sample */

/** The JSON that a program prints, and its CPU time. @param {string[]} words */
function printed(...words) {
  const { stdout, seconds } = timed(words);
  return { ...JSON.parse(stdout), seconds };
}

const [given, build = FULL.name] = process.argv.slice(2);
if (given === undefined) await buildCommand("quick");
if (!existsSync(PYTHON)) run("python3", ["-m", "venv", VENV]);
run(PYTHON, ["-m", "pip", "install", "--quiet", "--requirement", "bench/peers/requirements.txt"]);
writeFileSync(FILE, SHOP);
const { Engine } = await loadBuild(build);

/** @returns {Sample & { digest: string }} */
function inCommand() {
  const { seconds, digest, measurements } = printed(given ?? COMMAND, "run", "--json", FILE);
  const { requests, last } = measurements;
  const latencies = ["mean-latency", "p50", "p99"].map((it) => last[`overall-${it}`] / 1_000);
  return { seconds, digest, requests, latencies };
}

function inEngine() {
  const before = process.cpuUsage();
  const engine = new Engine(SHOP);
  for (let second = 1; second <= SECONDS; second += 1) engine.advance(second * 1e6);
  const { user, system } = process.cpuUsage(before);
  const digest = engine.digest();
  engine.free();
  return { seconds: (user + system) / 1e6, digest };
}

const rounds = Array.from({ length: ROUNDS }, () => {
  /** @type {Sample} */
  const peer = printed(PYTHON, "bench/peers/shop.py", String(RATE), String(SECONDS));
  const [command, page] = [inCommand(), inEngine()];
  assert.equal(page.digest, command.digest, "The engine and the command played different runs.");
  assert.ok(
    command.latencies.every((ms, at) => Math.abs(ms / (peer.latencies[at] ?? 0) - 1) < TOLERANCE),
    `The latencies differ: ours are ${command.latencies.join(", ")}, and SimPy's ${peer.latencies.join(", ")}.`,
  );
  return {
    SimPy: peer,
    "the installed command": command,
    "the page's engine": { ...command, ...page },
  };
});

/** @param {Sample[]} samples */
const rate = (samples) =>
  quantile(
    samples.map((it) => it.requests / it.seconds).toSorted((a, b) => a - b),
    0.5,
  );

for (const name of /** @type {const} */ (["SimPy", "the installed command", "the page's engine"])) {
  const samples = rounds.map((round) => round[name]);
  const ratio = rate(samples) / rate(rounds.map((round) => round.SimPy));
  const [mean, p50, p99] = samples[0]?.latencies.map((ms) => ms.toFixed(2)) ?? [];
  console.log(
    `${name}: ${ratio.toFixed(1)} × SimPy, ${Math.round(rate(samples))} requests/s; ` +
      `mean ${mean} ms, p50 ${p50} ms, p99 ${p99} ms`,
  );
}
