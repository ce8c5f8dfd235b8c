// `node scripts/release.mjs vX.Y.Z`: builds the files of a release into target/release-files/, with
// the commands that are already in bin/ (see `build/command.mjs`). With `--check` after the tag, it
// only checks the version and the addresses.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writeReleaseFiles } from "./build/release-files.mjs";
import { GENERATE, LIBRARY, SITE } from "./build/steps.mjs";
import { addresses, arePublic } from "./lib/addresses.mjs";
import { Failure, runStages } from "./lib/stages.mjs";
import { TARGET_DIR } from "./build/wasm-build.mjs";

const version = (process.argv[2] ?? "").replace(/^v/, "");

function checkVersions() {
  for (const file of ["Cargo.toml", "package.json", "python/pyproject.toml"]) {
    const found = /^\s*"?version"?\s*[:=] "(.+)"/m.exec(readFileSync(file, "utf8"))?.[1];
    if (found !== version) throw new Failure(`${file} has version ${found}, not “${version}”`);
  }
}

function checkAddresses() {
  if (arePublic(addresses())) return;
  throw new Failure(
    "Cargo.toml has no public `repository` or `homepage`, so the release would link to localhost. " +
      "Run `node scripts/lib/addresses.mjs REPOSITORY SITE`, and build the commands again.",
  );
}

const checks = [
  { name: "versions", run: checkVersions },
  { name: "addresses", run: checkAddresses },
];
const files = {
  name: "files",
  run: () => writeReleaseFiles(join(TARGET_DIR, "release-files"), version),
};
await runStages(
  process.argv[3] === "--check" ? checks : [...checks, ...GENERATE, SITE, LIBRARY, files],
);
