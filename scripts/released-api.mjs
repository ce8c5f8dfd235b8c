// `node scripts/released-api.mjs rust|npm COMMIT` records a release's public interface in
// tests/compat, where the tests hold later commits to it. See tests/compat/README.md.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { output, ROOT, run } from "./lib/stages.mjs";
import { assertions } from "./released-api/rust.mjs";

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
const SOURCES = ["core", "histories", "maelstrom", "sandbox", "harness"];
const FEATURES = "happens-before/serde,happens-before-histories/clap";

const API = join(ROOT, "tests/compat/api");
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
function recordRust(release) {
  if (output("git", ["diff", "--name-only", release, "--", ...SOURCES]) !== "") {
    console.error(`The libraries differ from commit ${release}. Check it out and run this again.`);
    process.exit(1);
  }
  const packages = CRATES.flatMap((name) => ["--package", name]);
  run("cargo", ["doc", "--no-deps", "--lib", "--features", FEATURES, ...packages], {
    ...UNSTABLE,
    RUSTDOCFLAGS: AS_JSON,
    CARGO_TARGET_DIR: TARGET,
  });
  const crates = assertions(
    CRATES.map((name) => join(TARGET, "doc", `${name.replaceAll("-", "_")}.json`)),
  );
  const folder = emptied(join(API, `release_${release}`));
  /** @type {Record<string, number>} */
  const totals = {};
  for (const { name, source, counts } of crates) {
    writeFileSync(join(folder, `${name}.rs`), source);
    for (const [kind, count] of counts) totals[kind] = (totals[kind] ?? 0) + count;
  }
  writeFileSync(join(folder, "mod.rs"), crates.map(({ name }) => `mod ${name};\n`).join(""));
  const skipped = crates.flatMap((it) => it.skipped).toSorted();
  writeFileSync(join(folder, "not-asserted.txt"), skipped.map((line) => `${line}\n`).join(""));
  console.table(totals);
  console.log(`${skipped.length} could not be asserted. They are in ${folder}/not-asserted.txt.`);
}

/** @param {string} release @param {string} built The folder of the built package. */
function recordNpm(release, built) {
  const folder = emptied(join(ROOT, "tests/compat/npm", release));
  cpSync(join(built, "dist/types"), join(folder, "types"), { recursive: true });
  cpSync(join(built, "custom-elements.json"), join(folder, "elements.json"));
  /** @type {{ exports: unknown }} */
  const { exports } = JSON.parse(readFileSync(join(built, "package.json"), "utf8"));
  const entries = JSON.stringify({ exports }, undefined, 2).replaceAll("./dist/types/", "./types/");
  writeFileSync(join(folder, "exports.json"), `${entries}\n`);
}

/** The small crate with which tests/node/released-api.test.ts tests the assertions themselves. */
function recordSample() {
  const source = join(API, "sample/sample.rs");
  run("rustdoc", [source, "--edition=2024", "--out-dir", TARGET, ...AS_JSON.split(" ")], UNSTABLE);
  for (const it of assertions([join(TARGET, "sample.json")]))
    writeFileSync(join(API, "sample/assertions.rs"), it.source);
}

const [what, release = "", built = join(ROOT, "package")] = process.argv.slice(2);
if (what === "sample") recordSample();
else if (what === "rust" && /^\w+$/.test(release)) recordRust(release);
else if (what === "npm" && /^\w+$/.test(release)) recordNpm(release, built);
else {
  console.error("Usage: node scripts/released-api.mjs rust COMMIT | npm COMMIT [PACKAGE] | sample");
  process.exitCode = 1;
}
