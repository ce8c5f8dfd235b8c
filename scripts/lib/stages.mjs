// Runs commands as named stages: says what begins, lets the tool speak for itself, says how
// long it took. A check that fails lets the next ones run; a step that others need does not.
import { spawn, spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { constants, getPriority, setPriority, tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/**
 * `check`: nothing later needs it, so its failure is told at the end.
 * @typedef {{ name: string, run: () => void | Promise<void>, check?: boolean }} Stage
 */

/** A failure with its explanation already in plain words: no stack is shown. */
export class Failure extends Error {}

/**
 * Runs a command in the repository, its output going straight to the terminal.
 * @param {string} command @param {string[]} args @param {Record<string, string | undefined>} [env]
 */
export function run(command, args, env = {}) {
  const { status, error, signal } = spawnSync(command, args, {
    cwd: ROOT,
    stdio: "inherit",
    env: { ...process.env, ...env },
  });
  if (error) throw new Failure(`cannot start ${command}: ${error.message}`);
  if (status !== 0)
    throw new Failure(
      `${[command, ...args].join(" ")} ended with ${signal ?? `exit code ${status}`}`,
    );
}

/** @param {import("node:child_process").ChildProcess} child */
function lowerPriority({ pid }) {
  // Raising a priority needs privileges, and this process may already have a lower one.
  const priority = Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL);
  if (pid !== undefined) setPriority(pid, priority);
}

/**
 * As `run`, but other work goes on meanwhile. A command that `yields` gets what that work leaves of
 * the processor.
 * @param {string} command @param {string[]} args
 * @param {{ yields?: boolean, env?: Record<string, string> }} [options]
 * @returns {Promise<void>}
 */
export function runAsync(command, args, { yields = false, env = {} } = {}) {
  const child = spawn(command, args, {
    cwd: ROOT,
    stdio: ["ignore", "inherit", "inherit"],
    env: { ...process.env, ...env },
  });
  if (yields) lowerPriority(child);
  const stop = () => void child.kill();
  process.once("exit", stop);
  return new Promise((resolve, reject) => {
    child.once("error", (error) =>
      reject(new Failure(`cannot start ${command}: ${error.message}`)),
    );
    child.once("close", (status, signal) => {
      process.off("exit", stop);
      const ending = signal ?? `exit code ${status}`;
      if (status === 0) resolve();
      else reject(new Failure(`${[command, ...args].join(" ")} ended with ${ending}`));
    });
  });
}

/**
 * Two stages: one starts the work, and the other waits for it. Stages between them run meanwhile.
 * @param {string} name @param {() => Promise<void>} work @returns {[Stage, Stage]}
 */
export function inBackground(name, work) {
  /** @type {Promise<void> | undefined} */
  let done;
  const begin = () => {
    done = work();
    // The second stage reports a failure.
    done.catch(() => {});
  };
  return [
    { name: `${name} begins`, run: begin },
    { name, run: () => done },
  ];
}

/**
 * Starts a script that works beside the next stages. The result waits for its end, shows what it has
 * printed, and returns what it passed to `process.send`.
 * @template Message
 * @param {string[]} args @param {Record<string, string>} env
 * @returns {() => Promise<Message | undefined>}
 */
export function beside(args, env) {
  const folder = mkdtempSync(join(tmpdir(), "happens-before-"));
  const said = join(folder, "said");
  const file = openSync(said, "w");
  const child = spawn(process.execPath, args, {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ["ignore", file, file, "ipc"],
  });
  closeSync(file);
  const stop = () => void child.kill();
  process.once("exit", stop);
  /** @type {Message | undefined} */
  let message;
  child.once("message", (/** @type {Message} */ sent) => (message = sent));
  const ended = new Promise((resolve) => child.once("error", resolve).once("close", resolve));
  return async () => {
    await ended;
    process.off("exit", stop);
    process.stdout.write(readFileSync(said));
    rmSync(folder, { recursive: true });
    return message;
  };
}

/**
 * What a command prints, or undefined when it cannot be started or fails.
 * @param {string} command @param {string[]} args @param {Record<string, string | undefined>} [env]
 */
export function output(command, args, env = {}) {
  const { status, stdout } = spawnSync(command, args, {
    cwd: ROOT,
    env: { ...process.env, ...env },
    encoding: "utf8",
    stdio: ["ignore", "pipe", "ignore"],
  });
  return status === 0 ? stdout : undefined;
}

/**
 * Runs a program of an npm package with this Node, without a shell.
 * @param {string} file @param {string[]} args
 */
export function runNode(file, args) {
  run(process.execPath, [file, ...args]);
}

/** @param {number} since */
const seconds = (since) => `${((performance.now() - since) / 1000).toFixed(1)} s`;

/**
 * What to say of an error: a failure explains itself, anything else is a fault of ours.
 * @param {unknown} error
 */
export function explain(error) {
  if (error instanceof Failure) return error.message;
  return error instanceof Error ? error.stack : String(error);
}

/**
 * Runs stages in order and prints a line for each; ends the process with 1 when one failed.
 * @param {Stage[]} stages
 */
export async function runStages(stages) {
  process.chdir(ROOT);
  const begin = performance.now();
  const times = [];
  const failed = [];
  for (const [index, { name, run: body, check }] of stages.entries()) {
    console.log(`\n== ${index + 1}/${stages.length} ${name}`);
    const since = performance.now();
    let verdict = "";
    try {
      await body();
    } catch (error) {
      const why = explain(error);
      console.error(why);
      failed.push(`${name}: ${why}`);
      verdict = ", FAILED";
    }
    times.push(`${seconds(since).padStart(8)}  ${name}${verdict}`);
    console.log(`== ${name}: ${seconds(since)}${verdict}`);
    if (verdict && !check) break;
  }
  console.log(`\n${times.join("\n")}\n${seconds(begin).padStart(8)}  all`);
  if (failed.length > 0) {
    // Once more at the end, where a log that was cut still has it.
    console.error(`FAILED: ${failed.join("\nFAILED: ")}`);
    process.exit(1);
  }
}

/**
 * Reads a command line. If it is wrong, says why and ends the process.
 * @template T @param {string} usage @param {() => T} read @returns {T}
 */
export function commandLine(usage, read) {
  try {
    return read();
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\nUsage: ${usage}`);
    return process.exit(1);
  }
}
