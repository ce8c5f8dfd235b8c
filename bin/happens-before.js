#!/usr/bin/env node
// Starts the native command that this package carries, and tells it where the playground is.
// Without arguments it serves the playground.
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";

/** The command's exit code for input that it cannot use. */
const UNUSABLE = 3;
/** @type {NodeJS.Signals[]} */
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"];

/** @param {string} path */
const here = (path) => join(import.meta.dirname, path);

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(`error: ${message}`);
  process.exit(UNUSABLE);
}

const platform = `${process.platform}-${process.arch}`;
const command = here(`${platform}/happens-before${process.platform === "win32" ? ".exe" : ""}`);
if (!existsSync(command)) {
  fail(
    `this package has no happens-before command for ${platform}. ` +
      "Install the package from its git URL, which builds the command on this machine.",
  );
}

const args = process.argv.slice(2);
const child = spawn(command, args.length === 0 ? ["open"] : args, {
  stdio: "inherit",
  env: { HAPPENS_BEFORE_PLAYGROUND: here("../dist"), ...process.env },
});
for (const signal of SIGNALS) process.on(signal, () => child.kill(signal));
child.on("error", (error) => fail(`cannot start ${command}: ${error.message}`));
child.on("exit", (code, signal) => {
  process.exit(signal ? 128 + constants.signals[signal] : code);
});
