// The parts of `npm test`, with their checks. docs/contributing/what-is-tested.md describes them.
import { join } from "node:path";
import { GENERATE, QUICKJS, SIZE } from "../build/steps.mjs";
import { TARGET_DIR } from "../build/wasm-build.mjs";
import { BROWSER_SETUP, TOOLCHAIN } from "../lib/setup.mjs";
import { run } from "../lib/stages.mjs";
import { browserTests } from "./browser-tests.mjs";
import { BUILT_PACKAGE, compiles, node, ofEachProtocol } from "./checks.mjs";
import { rustTests } from "./rust-tests.mjs";
import { unitTests } from "./unit-tests.mjs";

const MANUAL = ["docs", "README.md", "SKILL.md"];

/** Commands that name no package use the workspace's default members, so they share one build. */
const RUST_TESTS = rustTests("Rust tests", "--tests");
/** Compiling the Rust tests builds this. `cargo run` would compile part of it again, because the
 * tests' dependencies switch on more features. */
const TEST_COMMAND = join(TARGET_DIR, "debug", "happens-before");

/** @type {import("./runner.mjs").Part[]} */
export const SHORT_PARTS = [
  {
    name: "rust",
    needs: [TOOLCHAIN, ...QUICKJS],
    runsBeside: true,
    checks: [
      RUST_TESTS,
      // rustdoc compiles and runs them in one step, and nearly all of that is compiling.
      compiles("examples in the Rust documentation", "test --no-fail-fast --doc"),
      {
        name: "scenarios of the documentation",
        compile: RUST_TESTS.compile,
        run: () => run(TEST_COMMAND, ["test", ...MANUAL, ...ofEachProtocol("README.md")]),
      },
    ],
  },
  {
    name: "package",
    needs: BUILT_PACKAGE,
    checks: [
      SIZE,
      node("package compatibility", "tests/package/compat.mjs"),
      node("workers of the package", "tests/package/workers.mjs"),
      node("package declarations", "tests/package/declarations.mjs"),
    ],
  },
  {
    name: "browser",
    needs: [...BUILT_PACKAGE, BROWSER_SETUP],
    checks: [{ name: "browser tests", run: () => browserTests("tests/browser") }],
  },
  {
    name: "units",
    needs: GENERATE,
    checks: [{ name: "unit tests", run: () => unitTests("!command") }],
  },
  {
    name: "command",
    needs: GENERATE,
    // Beside the Rust tests it would wait for cargo's lock.
    waits: true,
    checks: [
      {
        name: "the engines agree with the command",
        compile: RUST_TESTS.compile,
        run: () => unitTests("command"),
      },
    ],
  },
];
