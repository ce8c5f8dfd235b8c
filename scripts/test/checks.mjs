// What the lists of parts share: the usual kinds of check, and the builds that they need.
import { GENERATE, LIBRARY, SITE } from "../build/steps.mjs";
import { run, runNode } from "../lib/stages.mjs";

/** @typedef {import("./runner.mjs").Check} Check */

export const TSC = "node_modules/typescript/bin/tsc";
export const OXLINT = "node_modules/oxlint/bin/oxlint";
export const STRICT_LINT = ["--type-aware", "--deny-warnings"];
/** Cargo's flags for the crate `happens-before-tokio` in a lint of the workspace. It needs Linux. */
export const TOKIO =
  process.platform === "linux"
    ? "--features happens-before-tokio/axum,happens-before-tokio/tonic"
    : "--exclude happens-before-tokio";

export const DENY = "-- --deny warnings";

export const BUILT_PACKAGE = [...GENERATE, SITE, LIBRARY];

/** A check that passes if this command of cargo compiles something.
 * @param {string} name @param {string} words @param {Record<string, string>} [env] @returns {Check} */
export const compiles = (name, words, env) => ({
  name,
  compile: () => run("cargo", words.split(" "), env),
});

/** @param {string} name @param {string} file @param {...string} args @returns {Check} */
export const node = (name, file, ...args) => ({ name, run: () => runNode(file, args) });
