// The part of the long tests that runs Go programs as WASI nodes.
import { join } from "node:path";
import { TOOLCHAIN } from "../lib/setup.mjs";
import { Failure, output, ROOT, run } from "../lib/stages.mjs";
import { rustTests } from "./rust-tests.mjs";

/** The module of sandbox/tests/nodes whose tests need Go. */
export const GO_TESTS = "go_programs::";

/** Go 1.21 is the first that compiles to WASI. */
const OLDEST_MINOR_VERSION = 21;
const CONDA_PREFIX = join(ROOT, "target", "go");

function findGo() {
  return [process.env["GO"] ?? "go", join(CONDA_PREFIX, "bin", "go")].find(
    (go) => Number(output(go, ["version"])?.match(/go1\.(\d+)/)?.[1]) >= OLDEST_MINOR_VERSION,
  );
}

/** The command of a recent Go. If there is none, this installs conda-forge's. */
function ensureGo() {
  if (!findGo() && output("micromamba", ["--version"]) !== undefined) {
    const channel = ["--override-channels", "--channel", "conda-forge"];
    run("micromamba", ["create", "--yes", "--prefix", CONDA_PREFIX, ...channel, "go-nocgo"]);
  }
  const go = findGo();
  if (go) return go;
  throw new Failure(
    `These tests need Go 1.${OLDEST_MINOR_VERSION} or later. Install it from https://go.dev/dl/, ` +
      "or set GO to the path of its command.",
  );
}

const NAME = "Go programs as nodes";
const goTests = () =>
  rustTests(NAME, "--test nodes", { options: `--ignored ${GO_TESTS}`, env: { GO: ensureGo() } });

/** @type {import("./runner.mjs").Part} */
export const GO_PART = {
  name: "go",
  needs: [TOOLCHAIN, { name: "Go", run: () => run(ensureGo(), ["version"]) }],
  waits: true,
  checks: [
    {
      name: NAME,
      compile: () => goTests().compile(),
      run: () => goTests().run(),
    },
  ],
};
