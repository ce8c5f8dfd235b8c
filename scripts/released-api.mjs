// Records what a release adds to the public interface in tests/compat, where the tests hold later
// commits to it. See tests/compat/README.md.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { output, ROOT, run } from "./lib/stages.mjs";
import { commandRecords, COMMANDS, newRecords } from "./released-api/commands.mjs";
import { claimsIn, newAssertions } from "./released-api/new-assertions.mjs";
import { snapshotOf } from "./released-api/npm.mjs";
import { changedFiles, COMPAT, filesIn, RELEASES, writeFiles } from "./released-api/releases.mjs";
import { assertions } from "./released-api/rust.mjs";
import { recordScenarios, updateCopies } from "./released-api/scenarios.mjs";

/** The published libraries. The first re-exports most of the others. */
const CRATES = [
  "",
  "-primitives",
  "-consistency",
  "-sim",
  "-render",
  "-protocols",
  "-histories",
  "-maelstrom",
  "-sandbox",
  "-test",
].map((suffix) => `happens-before${suffix}`);
const SOURCES = ["core", "histories", "maelstrom", "sandbox", "harness/src", "cli/src", "web"];
const FEATURES = "happens-before/serde,happens-before-histories/clap";

const API = join(COMPAT, "api");
/** Apart from other builds, because `RUSTC_BOOTSTRAP` would make cargo rebuild them. */
const TARGET = resolve(ROOT, process.env["CARGO_TARGET_DIR"] ?? "target/released-api");
const AS_JSON =
  "-Z unstable-options --output-format json --document-hidden-items --cap-lints allow";
const UNSTABLE = { RUSTC_BOOTSTRAP: "1" };

/** @param {string} folder */
function emptied(folder) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  return folder;
}

/** @param {string} release */
const before = (release) => RELEASES.slice(0, RELEASES.indexOf(release));

/** @param {string} release */
function recordRust(release) {
  const packages = CRATES.flatMap((name) => ["--package", name]);
  run("cargo", ["doc", "--no-deps", "--lib", "--features", FEATURES, ...packages], {
    ...UNSTABLE,
    RUSTDOCFLAGS: AS_JSON,
    CARGO_TARGET_DIR: TARGET,
  });
  const crates = assertions(
    CRATES.map((name) => join(TARGET, "doc", `${name.replaceAll("-", "_")}.json`)),
  );
  const earlier = before(release).map((it) => filesIn([join(API, `release_${it}`)]));
  const sources = earlier.flatMap((files) => [...files].filter(([path]) => path.endsWith(".rs")));
  const known = claimsIn(sources.map(([, text]) => text));
  const folder = emptied(join(API, `release_${release}`));
  /** @type {Record<string, number>} */
  const totals = {};
  let modules = "";
  for (const { name, source, counts } of crates) {
    for (const [kind, count] of counts) totals[kind] = (totals[kind] ?? 0) + count;
    const added = newAssertions(source, known);
    if (added === "") continue;
    writeFileSync(join(folder, `${name}.rs`), added);
    modules += `mod ${name};\n`;
  }
  writeFileSync(join(folder, "mod.rs"), modules);
  const listed = new Set(earlier.flatMap((files) => files.get("not-asserted.txt")?.split("\n")));
  const skipped = crates.flatMap((it) => it.skipped).filter((line) => !listed.has(line));
  writeFileSync(join(folder, "not-asserted.txt"), asLines(skipped.toSorted()));
  console.table(totals);
  console.log(`${skipped.length} more could not be asserted. See ${folder}/not-asserted.txt.`);
}

/** @param {string[]} lines */
const asLines = (lines) => lines.map((line) => `${line}\n`).join("");

/** @param {string} release */
const npmOf = (release) => join(COMPAT, "npm", release);

/** Stores the files that differ from those of the earlier releases.
 * @param {string} release @param {string} built The folder of the built package. */
function recordNpm(release, built) {
  const files = snapshotOf(built);
  const changed = changedFiles(files, filesIn(before(release).map(npmOf)));
  writeFiles(emptied(npmOf(release)), changed);
  console.log(`${changed.size} of ${files.size} files are new or have changed.`);
}

/** @param {string} release */
const commandsOf = (release) => join(COMMANDS, `${release}.jsonl`);

/** @param {string} release @param {string} command The path of the built command. */
function recordCommand(release, command) {
  const lines = before(release).flatMap((it) => readFileSync(commandsOf(it), "utf8").split("\n"));
  const earlier = lines.filter(Boolean).map((line) => JSON.parse(line));
  const records = newRecords(commandRecords(resolve(command)), earlier);
  writeFileSync(commandsOf(release), asLines(records.map((it) => JSON.stringify(it))));
  console.log(`${records.length} subcommands and command lines have something new.`);
}

/** The small crate with which tests/node/released-api.test.ts tests the assertions themselves. */
function recordSample() {
  const source = join(API, "sample/sample.rs");
  run("rustdoc", [source, "--edition=2024", "--out-dir", TARGET, ...AS_JSON.split(" ")], UNSTABLE);
  for (const it of assertions([join(TARGET, "sample.json")]))
    writeFileSync(join(API, "sample/assertions.rs"), it.source);
}

/** @param {string} message @returns {never} */
function refuse(message) {
  console.error(message);
  process.exit(1);
}

/** Returns the commit, if it is a release and the product's sources are its own. @param {string} commit */
function checkedOut(commit) {
  if (!RELEASES.includes(commit)) refuse(`Add ${commit} to tests/compat/releases.txt first.`);
  if (output("git", ["diff", "--name-only", commit, "--", ...SOURCES]) !== "")
    refuse(`The sources differ from commit ${commit}. Check it out and run this again.`);
  return commit;
}

const [what, commit, built] = process.argv.slice(2);
if (what === "sample") recordSample();
else if (what === "rust" && commit) recordRust(checkedOut(commit));
else if (what === "copies") console.log(`Stored ${updateCopies()} more scenarios.`);
else if (what === "scenarios" && commit)
  console.log(`${recordScenarios(checkedOut(commit))} scenarios are new or have changed.`);
else if (what === "npm" && commit) recordNpm(checkedOut(commit), built ?? join(ROOT, "package"));
else if (what === "command" && commit && built) recordCommand(checkedOut(commit), built);
else
  refuse(
    "Usage: node scripts/released-api.mjs rust COMMIT | scenarios COMMIT | npm COMMIT [PACKAGE] | command COMMIT PROGRAM | copies | sample",
  );
