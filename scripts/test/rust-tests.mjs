// Compiles and runs Rust tests. Stable Rust does not report how long a test took, so for `--slowest`
// the tests run one at a time, and each is timed by when its line is printed.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { Failure, ROOT, run } from "../lib/stages.mjs";
import { WANTS_SLOWEST } from "./report.mjs";

/** @typedef {import("./report.mjs").Timing} Timing */
/** A line of output, and when it ended. @typedef {{ text: string, atMs: number }} Line */

/** The times of tests that ran one after another. @param {Line[]} lines @returns {Timing[]} */
export function timingsIn(lines) {
  let beganMs = 0;
  return lines.flatMap(({ text, atMs }) => {
    const name = /^test (\S+) .*\.\.\. ok$/.exec(text)?.[1];
    const seconds = (atMs - beganMs) / 1000;
    if (/^(running \d+ tests?$|test )/.test(text)) beganMs = atMs;
    return name === undefined ? [] : { name, seconds };
  });
}

/** @param {string[]} args Cargo's, which end with the tests' own. @param {Record<string, string>} env */
async function runAndTime(args, env) {
  const cargo = spawn("cargo", [...args, "--test-threads=1"], {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "inherit"],
  });
  /** @type {Line[]} */
  const lines = [];
  createInterface({ input: cargo.stdout }).on("line", (text) => {
    console.log(text);
    lines.push({ text, atMs: performance.now() });
  });
  const [status, signal] = await once(cargo, "close");
  if (status !== 0)
    throw new Failure(`cargo ${args.join(" ")} ended with ${signal ?? `exit code ${status}`}`);
  return timingsIn(lines);
}

/**
 * The check that runs `cargo test`.
 * @param {string} name
 * @param {string | (() => string)} targets Cargo's flags that choose the tests, such as `--tests`.
 * @param {{ options?: string, env?: Record<string, string> }} [settings] `options` go to the tests.
 */
export function rustTests(name, targets, { options, env = {} } = {}) {
  const cargo = () => ["test", ...(typeof targets === "string" ? targets : targets()).split(" ")];
  const args = () => [...cargo(), "--no-fail-fast", "--", ...(options?.split(" ") ?? [])];
  return {
    name,
    compile: () => run("cargo", [...cargo(), "--no-run"], env),
    run: () => (process.env[WANTS_SLOWEST] ? runAndTime(args(), env) : run("cargo", args(), env)),
  };
}
