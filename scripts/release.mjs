// `node scripts/release.mjs vX.Y.Z`: builds the files of a release into target/release-files/, with
// the commands that are already in bin/ (see `build/command.mjs`).
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writeReleaseFiles } from "./build/release-files.mjs";
import { GENERATE, LIBRARY, SITE } from "./build/steps.mjs";
import { Failure, runStages } from "./lib/stages.mjs";
import { TARGET_DIR } from "./build/wasm-build.mjs";

const version = (process.argv[2] ?? "").replace(/^v/, "");

function checkVersions() {
  for (const file of ["Cargo.toml", "package.json", "python/pyproject.toml"]) {
    const found = /^\s*"?version"?\s*[:=] "(.+)"/m.exec(readFileSync(file, "utf8"))?.[1];
    if (found !== version) throw new Failure(`${file} has version ${found}, not “${version}”`);
  }
}

await runStages([
  { name: "versions", run: checkVersions },
  ...GENERATE,
  SITE,
  LIBRARY,
  { name: "files", run: () => writeReleaseFiles(join(TARGET_DIR, "release-files"), version) },
]);
