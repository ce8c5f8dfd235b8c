// The parts that `npm run test:all` adds. docs/contributing/what-is-tested.md describes them.
// Tools that only one or two parts need are not in the ordinary install. Those parts install them from
// a lock file of their own, in tests/other-browsers/, tests/package/ or docs/.vitepress/.
import { CARGO_ENV } from "../../tests/libraries/cargo.mjs";
import { LISTS } from "../../tests/libraries/lists.mjs";
import { plant } from "../../tests/libraries/plant.mjs";
import { buildCommand, COMMAND } from "../build/command.mjs";
import { QUICKJS } from "../build/steps.mjs";
import { allProtocols } from "../lib/protocols.mjs";
import {
  BROWSER_SETUP,
  FIREFOX_SETUP,
  PACKAGES,
  packagesOf,
  TOOLCHAIN,
  WEBKIT_SETUP,
} from "../lib/setup.mjs";
import { Failure, run } from "../lib/stages.mjs";
import { browserTests } from "./browser-tests.mjs";
import { BUILT_PACKAGE, compiles, DENY, node, OXLINT, STRICT_LINT, TOKIO, TSC } from "./checks.mjs";
import { GO_PART, GO_TESTS, JIT_PART } from "./go.mjs";
import { groupsOf, onlyProtocols, protocolTests } from "./protocol-tests.mjs";
import { rustTests } from "./rust-tests.mjs";

/** @typedef {import("../lib/stages.mjs").Stage} Stage */
/** @typedef {import("./runner.mjs").Check} Check */
/** @typedef {import("./runner.mjs").Part} Part */
/** @typedef {import("../lib/protocols.mjs").Protocol} Protocol */

const FUZZERS = "--manifest-path fuzz/Cargo.toml";
/** The usual settings, for tests of which the part `rust` has played all seeds already. */
const USUAL = { HAPPENS_BEFORE_ALL: undefined, CARGO_PROFILE_DEV_OPT_LEVEL: undefined };

/** Runs a check for every protocol, and names all that fail. @param {(protocol: Protocol) => void} check */
function forEachProtocol(check) {
  const failed = allProtocols().filter((protocol) => {
    console.log(`\n${protocol.name}`);
    try {
      check(protocol);
      return false;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      console.error(error.message);
      return true;
    }
  });
  if (failed.length > 0)
    throw new Failure(`failed for ${failed.map(({ name }) => name).join(", ")}`);
}

/** Lints and tests a crate that has a lock file of its own. @param {string} folder @returns {Check} */
function outsideWorkspace(folder) {
  const manifest = `--manifest-path ${folder}/Cargo.toml`;
  const tests = rustTests(folder, manifest, { env: CARGO_ENV });
  const compile = () => {
    run("cargo", `clippy --all-targets ${manifest} ${DENY}`.split(" "), CARGO_ENV);
    tests.compile();
  };
  return { ...tests, compile };
}

const FIRST_SEED = Number(process.env["HAPPENS_BEFORE_FIRST_SEED"] ?? 0);
/** @param {number} count */
const seeds = (count) => `${FIRST_SEED}..${FIRST_SEED + count}`;
/** @param {number} count @param {...string} args */
const sweep = (count, ...args) => run(COMMAND, ["sweep", ...args, "--seeds", seeds(count)]);

/** @type {Stage} */
const BUILT_COMMAND = { name: "command", run: () => buildCommand("quick") };

const OTHER_BROWSERS = "tests/other-browsers";
const DRIVERS = packagesOf("browser drivers", OTHER_BROWSERS, "puppeteer-core");
const PACKAGE_LINTERS = packagesOf("package linters", "tests/package", "publint");

/** The part `firefox` or `webkit`. @param {Stage} browser Its set-up. @returns {Part} */
function inOtherBrowser(browser) {
  const name = browser.name.toLowerCase();
  /** @param {string} what @param {string} file */
  const check = (what, file) =>
    node(`${what} in ${browser.name}`, `${OTHER_BROWSERS}/${file}`, name);
  return {
    name,
    needs: [...BUILT_PACKAGE, DRIVERS, browser],
    checks: [
      // `npm run lint` lacks the drivers' types.
      node("types of these tests", TSC, "--project", OTHER_BROWSERS),
      node("lint of these tests", OXLINT, ...STRICT_LINT, OTHER_BROWSERS),
      check("core paths", "paths.mjs"),
      check("catalogue", "digests.mjs"),
      check("JavaScript nodes", "own-node.mjs"),
    ],
  };
}

/** @type {Part[]} */
export const LONG_PARTS = [
  {
    name: "long-rust",
    needs: [TOOLCHAIN, ...QUICKJS],
    waits: true,
    checks: [
      // Exhaustive exploration, Raft's features mixed, members that come and go, broken files.
      rustTests("long unit tests", "--lib", { options: "--ignored" }),
      rustTests("long integration tests", "--test * --bins", {
        options: `--ignored --skip ${GO_TESTS}`,
      }),
      compiles("Rust documentation", "doc --no-deps", { RUSTDOCFLAGS: "--deny warnings" }),
      // For a target without std, which proves that the core needs none.
      compiles(
        "lint of the core",
        `clippy --package happens-before --target x86_64-unknown-none ${DENY}`,
      ),
    ],
  },
  GO_PART,
  JIT_PART,
  {
    name: "outside-crates",
    needs: [TOOLCHAIN],
    waits: true,
    checks: [
      {
        name: "manifests that select protocols",
        compile: () => run(process.execPath, ["tests/selection/manifests.mjs"]),
      },
    ],
  },
  {
    name: "sweeps",
    needs: [TOOLCHAIN, ...QUICKJS, BUILT_COMMAND],
    checks: [
      {
        name: "sweep of every protocol",
        run: () =>
          forEachProtocol(({ name }) => sweep(5000, "--protocol", name, "--require-coverage")),
      },
      {
        name: "liveness of every protocol",
        run: () => forEachProtocol(({ name }) => sweep(300, "--protocol", name, "--live")),
      },
      { name: "liveness of Raft", run: () => sweep(2000, "--live", "--require-coverage") },
      { name: "chaos over the catalogue", run: () => sweep(6000, "--catalogue") },
      { name: "chaos under any rules", run: () => sweep(2000, "--catalogue", "--any-rules") },
    ],
  },
  {
    name: "fuzzers",
    needs: [TOOLCHAIN, PACKAGES, ...QUICKJS, BUILT_COMMAND],
    checks: [
      compiles("lint of the fuzz targets", `clippy --locked ${FUZZERS} ${DENY}`),
      { name: "corpus of the fuzz targets", run: () => run("bash", ["fuzz/seed.sh", COMMAND]) },
    ],
  },
  {
    name: "peers",
    needs: [TOOLCHAIN],
    waits: true,
    checks: [
      compiles("lint with the peers", `clippy --workspace --all-targets ${TOKIO} ${DENY}`),
      rustTests("benchmarks, once", "--package happens-before-bench"),
      rustTests("guests under chaos", "--package happens-before-guests", {
        env: { HAPPENS_BEFORE_SEEDS: seeds(50) },
      }),
    ],
  },
  {
    name: "libraries",
    needs: [TOOLCHAIN, { name: "planted bugs", run: () => LISTS.forEach(plant) }],
    checks: [
      ...[
        "examples/foca",
        "examples/stores",
        "examples/tokio",
        "tests/libraries/current",
        "tests/libraries/fixed",
        "tests/libraries/large",
        "tests/libraries/planted",
      ].map(outsideWorkspace),
      // Its tests fail, and the benchmark runs them.
      { ...outsideWorkspace("tests/libraries/faulty"), run: undefined },
      node("benchmark of bugs", "tests/libraries/score.mjs", "--replay"),
    ],
  },
  inOtherBrowser(FIREFOX_SETUP),
  inOtherBrowser(WEBKIT_SETUP),
  {
    name: "docs",
    needs: [...BUILT_PACKAGE, BROWSER_SETUP],
    checks: [
      node("site of the documentation", "scripts/docs.mjs"),
      {
        name: "site of the documentation in the browser",
        run: () => browserTests("tests/docs"),
      },
      node("runs in the example sites", "tests/docs/sites.mjs"),
      node("GitHub Action", "tests/action.mjs"),
    ],
  },
  {
    name: "installs",
    needs: [...BUILT_PACKAGE, PACKAGE_LINTERS, BROWSER_SETUP],
    checks: [
      node("npm package, installed", "tests/package/check.mjs"),
      node("installs from packages", "tests/install/packages.mjs"),
      node("installs from git", "tests/install/git.mjs"),
    ],
  },
  {
    // This part comes last, because it leaves other protocols in the small engine.
    name: "selection",
    needs: [TOOLCHAIN, PACKAGES, BROWSER_SETUP],
    waits: true,
    checks: [
      {
        name: "each protocol alone",
        compile: () =>
          forEachProtocol((it) => run("cargo", ["check", ...onlyProtocols([it])], USUAL)),
      },
      ...groupsOf(allProtocols(), FIRST_SEED).map((group) => protocolTests(group, [], USUAL)),
      {
        name: "npm run test:protocol",
        run: () => run(process.execPath, ["scripts/test-protocol.mjs", "bully"], USUAL),
      },
      node("npm run start:protocol", "tests/selection/start.mjs"),
      node("npm run build:player", "tests/selection/player.mjs"),
    ],
  },
];
