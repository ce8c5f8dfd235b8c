// The parts that run on every push, with their checks. `npm test` runs the quick checks, and
// `npm run test:ci` the others. docs/contributing/what-is-tested.md describes them.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { GENERATE, LIBRARY, QUICKJS, SITE, SIZE } from "../build/steps.mjs";
import { TARGET_DIR } from "../build/wasm-build.mjs";
import { PROTOCOLS } from "../lib/protocols.mjs";
import { BROWSER_SETUP, TOOLCHAIN } from "../lib/setup.mjs";
import { run } from "../lib/stages.mjs";
import { browserTests } from "./browser-tests.mjs";
import { BUILT_PACKAGE, compiles, node } from "./checks.mjs";
import { FOUNDATIONS, otherTargets, QUICK_TARGETS } from "./rust-targets.mjs";
import { rustTests } from "./rust-tests.mjs";
import { unitTests } from "./unit-tests.mjs";

const MANUAL = ["docs", "README.md", "SKILL.md"];
const MAIN_PATHS = "@main";

const TEST_COMMAND = join(TARGET_DIR, "debug", "happens-before");
/** Without a test among its targets, this build would lack the features that the tests' dependencies
 * switch on, and the tests would compile part of it again. */
const buildTestCommand = () =>
  run("cargo", ["build", "--bin", "happens-before", ...QUICK_TARGETS.split(" ")]);

/** @type {import("./runner.mjs").Part[]} */
export const SHORT_PARTS = [
  {
    name: "rust",
    needs: [TOOLCHAIN, ...QUICKJS],
    runsBeside: true,
    checks: [
      {
        name: "scenarios of the protocols",
        isQuick: true,
        compile: buildTestCommand,
        run: () => run(TEST_COMMAND, ["test", PROTOCOLS]),
      },
      {
        name: "scenarios of the documentation",
        isQuick: true,
        compile: buildTestCommand,
        run: () => run(TEST_COMMAND, ["test", ...MANUAL]),
      },
      { ...rustTests("Rust tests of whole runs and the harness", QUICK_TARGETS), isQuick: true },
      { ...rustTests("Rust tests of the lowest crates", FOUNDATIONS), isQuick: true },
      rustTests("all other Rust tests", otherTargets),
      // rustdoc compiles and runs them in one step, and nearly all of that is compiling.
      compiles("examples in the Rust documentation", "test --no-fail-fast --doc"),
    ],
  },
  {
    name: "package",
    needs: BUILT_PACKAGE,
    checks: [
      SIZE,
      node("samples of the package", "tests/package/samples.mjs"),
      node("workers of the package", "tests/package/workers.mjs"),
    ],
  },
  {
    name: "browser",
    needs: [...GENERATE, SITE, BROWSER_SETUP],
    checks: [
      {
        name: "browser tests of the main paths",
        isQuick: true,
        run: () => browserTests("tests/browser", "--grep", MAIN_PATHS),
      },
      {
        name: "all other browser tests",
        // Some compare the page with the npm package, which the build of the site removes.
        compile: () => (existsSync("dist/index.js") ? undefined : LIBRARY.run()),
        run: () => browserTests("tests/browser", "--grep-invert", MAIN_PATHS),
      },
    ],
  },
  {
    name: "units",
    needs: GENERATE,
    checks: [
      { name: "scenarios in WebAssembly", isQuick: true, run: () => unitTests("scenarios") },
      { name: "unit tests", isQuick: true, run: () => unitTests("plain", "mocks") },
    ],
  },
  {
    name: "command",
    needs: GENERATE,
    // Beside the Rust tests it would wait for cargo's lock.
    waits: true,
    checks: [
      {
        name: "the engines agree with the command",
        compile: buildTestCommand,
        run: () => unitTests("command"),
      },
    ],
  },
];

/** The parts with only their quick checks, or with only the others.
 * @param {boolean} isQuick @returns {import("./runner.mjs").Part[]} */
function withChecks(isQuick) {
  return SHORT_PARTS.map((part) => ({
    ...part,
    checks: part.checks.filter((check) => (check.isQuick ?? false) === isQuick),
  })).filter(({ checks }) => checks.length > 0);
}

export const QUICK_PARTS = withChecks(true);
export const CI_PARTS = withChecks(false);
