// `npm run test:protocol -- NAME`: compiles one protocol, and runs its own tests and its conformance
// tests. Further arguments, such as `--include-ignored` or `--nocapture`, go to the tests.
import { protocolNamed } from "./lib/protocols.mjs";
import { TOOLCHAIN } from "./lib/setup.mjs";
import { commandLine, Failure, output, run, runStages } from "./lib/stages.mjs";

/** @param {import("./lib/protocols.mjs").Protocol} protocol @param {string[]} options */
function testProtocol({ folder }, options) {
  const cargo = ["test", "--package", "happens-before-protocols", "--lib", "--no-default-features"];
  cargo.push("--features", `select,catalogue,${folder}`);
  // One protocol's tests are too short to repay optimising it after every edit.
  for (const crate of ["protocols", "render"])
    cargo.push("--config", `profile.dev.package.happens-before-${crate}.opt-level=0`);
  run("cargo", [...cargo, "--no-run"]);
  // A filter matches any part of a test's name, so the tests are named exactly.
  const listed = output("cargo", [...cargo, "--quiet", "--", "--list", "--format", "terse"]) ?? "";
  const own = new RegExp(`^(?:conformance::)?${folder}::\\S+(?=: test\\r?$)`, "gm");
  const tests = listed.match(own);
  if (tests === null) throw new Failure(`${folder} has no tests. Add its line to registry.rs.`);
  try {
    run("cargo", [...cargo, "--quiet", "--", "--exact", ...tests, ...options]);
  } catch (error) {
    throw new Failure(`A test of ${folder} failed.`, { cause: error });
  }
}

const [name, ...rest] = process.argv.slice(2);
const protocol = commandLine("npm run test:protocol -- NAME [OPTIONS OF THE TESTS]", () => {
  if (name === undefined) throw new Failure("Name a protocol.");
  return protocolNamed(name);
});
await runStages([
  TOOLCHAIN,
  { name: `tests of ${protocol.name}`, run: () => testProtocol(protocol, rest) },
]);
