// What the interfaces' lists of jobs share.
import { spawnSync } from "node:child_process";
import { Failure } from "../../lib/stages.mjs";

/** Does a job at the size 1 or 10, and returns the seconds that it took. It throws if the work was
 * not done. @typedef {(size: number) => number | Promise<number>} Job */

/** Runs a program, and returns what it printed and its CPU time on all cores.
 * @param {string[]} words
 * @param {{ cwd?: string, env?: Record<string, string>, statuses?: number[] }} [options] */
export function timed(words, { cwd, env, statuses = [0] } = {}) {
  const script = '"$@"; status=$?; times >&3; exit $status';
  const { status, stdout, stderr, output } = spawnSync("bash", ["-c", script, "bash", ...words], {
    cwd,
    env: { ...process.env, ...env },
    encoding: "utf8",
    maxBuffer: Infinity,
    stdio: ["ignore", "pipe", "pipe", "pipe"],
  });
  if (!statuses.includes(status ?? -1))
    throw new Failure(`${words.join(" ")} exited with ${status}:\n${stdout.slice(-2000)}${stderr}`);
  const ofChildren = output[3]?.trim().split("\n").at(-1) ?? "";
  const times = [...ofChildren.matchAll(/(\d+)m([\d.]+)s/g)];
  const seconds = times.reduce((sum, [, min, s]) => sum + 60 * Number(min) + Number(s), 0);
  return { stdout, seconds };
}
