// The everyday jobs of the Rust crates: the guides' tests, built as the guides say, in CPU time.
import assert from "node:assert/strict";
import { CARGO_ENV } from "../../../tests/libraries/cargo.mjs";
import { timed } from "./job.mjs";

/** @param {string} example @param {string} test @param {number} seeds
 * @returns {import("./job.mjs").Job} */
const cargoTest = (example, test, seeds) => (size) => {
  const words = `cargo test --manifest-path examples/${example}`.split(" ");
  timed([...words, "--no-run"], { env: CARGO_ENV });
  const env = { ...CARGO_ENV, HAPPENS_BEFORE_SEEDS: `0..${seeds * size}` };
  const { stdout, seconds } = timed([...words, "--", "--exact", test], { env });
  assert.match(stdout, / 1 passed/);
  return seconds;
};

export function crateJobs() {
  return Object.entries({
    "Test a library, foca: 10 seeds": cargoTest("foca/Cargo.toml", "the_cluster_converges", 10),
    "Test a tokio service with SQLite: 2 seeds": cargoTest(
      "tokio/Cargo.toml --package shop --test faults",
      "each_confirmed_order_is_charged_once",
      2,
    ),
  });
}
