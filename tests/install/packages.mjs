// Builds the files of a release for this machine, and installs from them with npm, pip and cargo.
// Needs the built site.
import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { buildCommand } from "../../scripts/build/command.mjs";
import { CRATES, writeReleaseFiles } from "../../scripts/build/release-files.mjs";
import { LIBRARY } from "../../scripts/build/steps.mjs";
import { ROOT, run, runStages } from "../../scripts/lib/stages.mjs";
import {
  checkCargo,
  checkJavaScript,
  checkLicences,
  checkNpm,
  checkPip,
  checkSkill,
  scratch,
} from "./jobs.mjs";

const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
const files = join(scratch, "release");
const fileEnding = (end) =>
  join(files, readdirSync(files).find((name) => name.endsWith(end)) ?? end);
const unpacked = (crate) => join(files, `${crate}-${version}`);

function checkCrates() {
  for (const crate of CRATES) {
    run("tar", ["-xzf", `${unpacked(crate)}.crate`, "-C", files]);
    const read = (name) => readFileSync(join(unpacked(crate), name), "utf8");
    // That crate's README is also its protocol's reference page.
    const title = crate === "happens-before-maelstrom" ? "Maelstrom" : crate;
    assert.ok(read("README.md").startsWith(`# ${title}\n`), crate);
    assert.match(read("LICENSE-MIT"), /Permission is hereby granted/, crate);
    assert.match(read("LICENSE-APACHE"), /Apache License/, crate);
  }
  checkSkill(unpacked("happens-before"));
  checkSkill(unpacked("happens-before-cli"));
  // The crates depend on each other by version, and are in no registry.
  const config = CRATES.slice(0, -1).flatMap((crate) => [
    "--config",
    `patch.crates-io.${crate}.path=${JSON.stringify(unpacked(crate))}`,
  ]);
  const command = ["--path", unpacked("happens-before-cli")];
  checkCargo({ dependency: `"${version}"`, command, config, hasQuickJs: true });
}

function checkArchive() {
  const name = `happens-before-${version}-${process.platform}-${process.arch}`;
  const project = mkdtempSync(join(scratch, "archive-"));
  run("tar", ["-xzf", join(files, `${name}.tar.gz`), "-C", project]);
  assert.deepEqual(readdirSync(project), [name]);
  const folder = join(project, name);
  const read = (file) => readFileSync(join(folder, file), "utf8");
  checkJavaScript(project, [join(folder, "happens-before")]);
  checkLicences(folder);
  assert.match(read("LICENSE-MIT"), /Permission is hereby granted/);
  assert.match(read("quickjs/LICENSE"), /Permission is hereby granted/);
  assert.match(read("quickjs/NOTICE"), /Fabrice Bellard/);
}

// Cargo compiles the protocols again for each crate that it packs, and runs none of those builds.
process.env.CARGO_PROFILE_DEV_OPT_LEVEL = "0";

await runStages([
  { name: "command", run: () => buildCommand("quick") },
  LIBRARY,
  { name: "files of a release", run: () => writeReleaseFiles(files, version) },
  { name: "npm", run: () => checkNpm(fileEnding(".tgz")), check: true },
  { name: "pip", run: () => checkPip(fileEnding(".whl")), check: true },
  { name: "archive", run: checkArchive, check: true },
  { name: "cargo", run: checkCrates, check: true },
]);
