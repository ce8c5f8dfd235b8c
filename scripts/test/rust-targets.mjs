// Divides the Rust tests between `npm test` and `npm run test:ci`, as flags for cargo. Each selection
// gives the protocols the same features as a plain `cargo test` does, so they are compiled once.
import { Failure, output } from "../lib/stages.mjs";

/** Their unit tests need no protocol, and they switch on no feature of another crate. */
const LOWEST_CRATES = ["primitives", "consistency", "sim"].map((name) => `happens-before-${name}`);
/** Binaries of integration tests. */
const QUICK_BINARIES = ["world", "main_path"];

/** @param {string} flag @param {string[]} names */
const flags = (flag, names) => names.map((name) => `${flag} ${name}`).join(" ");

export const FOUNDATIONS = `${flags("--package", LOWEST_CRATES)} --tests --features happens-before-sim/serde`;
export const QUICK_TARGETS = flags("--test", QUICK_BINARIES);

/** @typedef {{ id: string, name: string, targets: { name: string, kind: string[], test: boolean }[] }} Crate */

/** What `cargo test --tests` runs besides those two. Cargo is asked, so that no new test is left out. */
export function otherTargets() {
  const json = output("cargo", ["metadata", "--no-deps", "--format-version", "1"]);
  if (json === undefined) throw new Failure("`cargo metadata` cannot read the workspace.");
  /** @type {{ packages: Crate[], workspace_default_members: string[] }} */
  const { packages, workspace_default_members: usual } = JSON.parse(json);
  const crates = packages.filter(
    ({ id, name }) => usual.includes(id) && !LOWEST_CRATES.includes(name),
  );
  const binaries = crates
    .flatMap(({ targets }) => targets)
    .filter(({ name, kind }) => kind.includes("test") && !QUICK_BINARIES.includes(name))
    .map(({ name }) => name);
  const names = crates.map(({ name }) => name);
  return `${flags("--package", names)} --lib --bins ${flags("--test", binaries)}`;
}
