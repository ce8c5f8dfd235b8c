// The parts of the tests, with their checks. docs/contributing/what-is-tested.md describes them.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { CARGO_ENV } from "../../tests/libraries/cargo.mjs";
import { LISTS } from "../../tests/libraries/lists.mjs";
import { plant } from "../../tests/libraries/plant.mjs";
import { buildCommand, COMMAND } from "../build/command.mjs";
import { GENERATE, LIBRARY, QUICKJS, SITE, SIZE } from "../build/steps.mjs";
import { TARGET_DIR } from "../build/wasm-build.mjs";
import { allProtocols, PROTOCOLS } from "../lib/protocols.mjs";
import {
  BROWSER_SETUP,
  FIREFOX_SETUP,
  PACKAGES,
  packagesOf,
  TOOLCHAIN,
  WEBKIT_SETUP,
} from "../lib/setup.mjs";
import { Failure, run, runNode } from "../lib/stages.mjs";
import { browserTests } from "./browser-tests.mjs";
import { GO_PART, GO_TESTS } from "./go.mjs";
import { pythonChecks } from "./python-checks.mjs";

/** @typedef {import("../lib/stages.mjs").Stage} Stage */
/** @typedef {import("./runner.mjs").Part} Part */
/** @typedef {import("../lib/protocols.mjs").Protocol} Protocol */

/** @param {string} name @param {string} words @param {Record<string, string>} [env] @returns {Stage} */
const cargo = (name, words, env) => ({ name, run: () => run("cargo", words.split(" "), env) });
/** @param {string} name @param {string} file @param {...string} args @returns {Stage} */
const node = (name, file, ...args) => ({ name, run: () => runNode(file, args) });

/** What the formatter looks at; `npm run format` formats it. */
const SOURCES = ["bin", "web", "sandbox/src", "scripts", "tests", "*.ts", "docs/course/**/*.js"];
const MANUAL = ["docs", "README.md", "SKILL.md"];
const TSC = "node_modules/typescript/bin/tsc";
const OXLINT = "node_modules/oxlint/bin/oxlint";
const STRICT_LINT = ["--type-aware", "--deny-warnings"];
const VITEST = "node_modules/vitest/vitest.mjs";
const DENY = "-- --deny warnings";
const FUZZERS = "--manifest-path fuzz/Cargo.toml";

/** Leaves out what needs other projects' implementations, and the further copies of the engine. */
const WITHOUT_PEERS = ["bench", "guests", "wasm-first", "wasm-nodes"]
  .map((name) => `--exclude happens-before-${name}`)
  .join(" ");

/** The crates whose long unit tests need a fully optimised build. */
const LIBRARIES = [
  "",
  "-primitives",
  "-consistency",
  "-sim",
  "-render",
  "-protocols",
  "-histories",
  "-maelstrom",
  "-test",
]
  .map((name) => `--package happens-before${name}`)
  .join(" ");

/** The file of this name in each protocol's folder. @param {string} name */
const ofEachProtocol = (name) =>
  allProtocols()
    .map(({ folder }) => `${PROTOCOLS}/${folder}/${name}`)
    .filter((file) => existsSync(file));

/** Builds the command as the Rust tests do, and returns its path. `cargo run` would compile part of it
 * again, because the tests' dependencies switch on more features. */
function testCommand() {
  run("cargo", ["test", "--quiet", "--no-run", "--tests"]);
  return join(TARGET_DIR, "debug", "happens-before");
}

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

/** Lints and tests a crate that has a lock file of its own.
 * @param {string} folder @param {...string} flags For `cargo test`. */
function testOutsideWorkspace(folder, ...flags) {
  const manifest = ["--manifest-path", `${folder}/Cargo.toml`];
  run("cargo", ["fmt", "--check", ...manifest]);
  run("cargo", ["clippy", "--all-targets", ...manifest, ...DENY.split(" ")], CARGO_ENV);
  run("cargo", ["test", "--no-fail-fast", ...manifest, ...flags], CARGO_ENV);
}

const FIRST_SEED = Number(process.env["HAPPENS_BEFORE_FIRST_SEED"] ?? 0);
/** @param {number} count */
const seeds = (count) => `${FIRST_SEED}..${FIRST_SEED + count}`;
/** @param {number} count @param {...string} args */
const sweep = (count, ...args) => run(COMMAND, ["sweep", ...args, "--seeds", seeds(count)]);

const BUILT_SITE = [...GENERATE, SITE];
const BUILT_PACKAGE = [...BUILT_SITE, LIBRARY];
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
      // `npm test` lacks the drivers' types.
      node("types of these tests", TSC, "--project", OTHER_BROWSERS),
      node("lint of these tests", OXLINT, ...STRICT_LINT, OTHER_BROWSERS),
      check("core paths", "paths.mjs"),
      check("catalogue", "digests.mjs"),
      check("JavaScript nodes", "own-node.mjs"),
    ],
  };
}

/** The parts of `npm test`. @type {Part[]} */
export const SHORT_PARTS = [
  {
    // Commands that name no package use the workspace's default members, so they share one build.
    name: "rust",
    needs: [TOOLCHAIN, ...QUICKJS],
    runsBeside: true,
    checks: [
      {
        name: "Rust format",
        run: () => {
          run("cargo", ["fmt", "--all", "--check"]);
          // rustfmt does not follow the modules that the registry's macro declares.
          run("rustfmt", ["--check", ...ofEachProtocol("mod.rs")]);
          run("rustfmt", ["--check", "tests/programs/rust/main.rs"]);
        },
      },
      cargo("Rust tests", "test --no-fail-fast --tests"),
      cargo("examples in the Rust documentation", "test --no-fail-fast --doc"),
      {
        name: "scenarios of the documentation",
        run: () => run(testCommand(), ["test", ...MANUAL, ...ofEachProtocol("README.md")]),
      },
      cargo("Rust lint", `clippy --workspace --all-targets ${WITHOUT_PEERS} ${DENY}`),
      node("manifests that select protocols, and released ones", "tests/selection/manifests.mjs"),
    ],
  },
  {
    name: "scripts",
    needs: GENERATE,
    checks: [
      node("TypeScript types: page", TSC, "--project", "tsconfig.json"),
      node("TypeScript types: tools and tests", TSC, "--project", "tsconfig.node.json"),
      node("TypeScript format", "node_modules/prettier/bin/prettier.cjs", "--check", ...SOURCES),
      node("TypeScript lint", OXLINT, ...STRICT_LINT),
      { name: "Python lint and types", run: pythonChecks },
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
    checks: [{ name: "browser tests", run: browserTests }],
  },
  {
    name: "units",
    needs: GENERATE,
    checks: [node("unit tests", VITEST, "run", "--project", "!command")],
  },
  {
    name: "command",
    needs: GENERATE,
    // Beside the Rust tests it would wait for cargo's lock.
    waits: true,
    checks: [
      {
        name: "the engines agree with the command",
        run: () => {
          testCommand();
          runNode(VITEST, ["run", "--project", "command"]);
        },
      },
    ],
  },
];

/** What `npm run test:all` adds. @type {Part[]} */
export const LONG_PARTS = [
  {
    name: "long-rust",
    needs: [TOOLCHAIN, ...QUICKJS],
    waits: true,
    checks: [
      // Exhaustive exploration, Raft's features mixed, members that come and go, a million broken files.
      cargo("long tests", `test --no-fail-fast --release ${LIBRARIES} --lib -- --ignored`),
      cargo(
        "long integration tests",
        `test --no-fail-fast --test * --bins -- --ignored --skip ${GO_TESTS}`,
      ),
      cargo("Rust documentation", "doc --no-deps", { RUSTDOCFLAGS: "--deny warnings" }),
      // For a target without std, which proves that the core needs none.
      cargo(
        "lint of the core",
        `clippy --package happens-before --target thumbv7em-none-eabi ${DENY}`,
      ),
    ],
  },
  GO_PART,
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
        run: () => forEachProtocol(({ name }) => sweep(1000, "--protocol", name, "--live")),
      },
      { name: "liveness of Raft", run: () => sweep(2000, "--live", "--require-coverage") },
      { name: "chaos over the catalogue", run: () => sweep(20_000, "--catalogue") },
      { name: "chaos under any rules", run: () => sweep(5000, "--catalogue", "--any-rules") },
    ],
  },
  {
    name: "fuzzers",
    needs: [TOOLCHAIN, PACKAGES, ...QUICKJS, BUILT_COMMAND],
    checks: [
      cargo("format of the fuzz targets", `fmt --check ${FUZZERS}`),
      cargo("lint of the fuzz targets", `clippy --locked ${FUZZERS} ${DENY}`),
      { name: "corpus of the fuzz targets", run: () => run("bash", ["fuzz/seed.sh", COMMAND]) },
    ],
  },
  {
    name: "peers",
    needs: [TOOLCHAIN],
    waits: true,
    checks: [
      cargo("lint with the peers", `clippy --workspace --all-targets ${DENY}`),
      cargo("benchmarks, once", "test --package happens-before-bench"),
      cargo("guests under chaos", "test --package happens-before-guests", {
        HAPPENS_BEFORE_SEEDS: seeds(200),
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
        "tests/libraries/fixed",
        "tests/libraries/planted",
      ].map((folder) => ({ name: folder, run: () => testOutsideWorkspace(folder) })),
      {
        name: "tests/libraries/faulty",
        run: () => testOutsideWorkspace("tests/libraries/faulty", "--no-run"),
      },
      node("benchmark of bugs", "tests/libraries/score.mjs"),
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
        run: () =>
          run(process.execPath, ["node_modules/@playwright/test/cli.js", "test"], {
            HAPPENS_BEFORE_TESTS: "tests/docs",
          }),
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
      { name: "each protocol alone", run: () => forEachProtocol(testAlone) },
      node("npm run start:protocol", "tests/selection/start.mjs"),
      node("npm run build:player", "tests/selection/player.mjs"),
    ],
  },
];

/** As `npm run test:protocol` does. The part `rust` has played all seeds already.
 * @param {Protocol} protocol */
function testAlone({ name }) {
  const usual = { HAPPENS_BEFORE_ALL: undefined, CARGO_PROFILE_DEV_OPT_LEVEL: undefined };
  run(process.execPath, ["scripts/test-protocol.mjs", name], usual);
}
