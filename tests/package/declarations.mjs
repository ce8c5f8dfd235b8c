// Fails if the built package's types or element are no longer compatible with those of a release.
// `node tests/package/declarations.mjs [FOLDER]` checks the package in package/, or in FOLDER.
import { readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { ROOT } from "../../scripts/lib/stages.mjs";
import { packageBreaks } from "../../scripts/released-api/npm.mjs";

const SNAPSHOTS = join(ROOT, "tests/compat/npm");
const built = resolve(process.argv[2] ?? join(ROOT, "package"));

for (const release of readdirSync(SNAPSHOTS)) {
  const breaks = packageBreaks(join(SNAPSHOTS, release), built);
  if (breaks.length === 0) {
    console.log(`The package is compatible with release ${release}.`);
    continue;
  }
  console.error(`The package is not compatible with release ${release}:`);
  for (const found of breaks) console.error(`  ${found}`);
  console.error("Restore these. tests/compat/README.md says how to change the interface safely.");
  process.exitCode = 1;
}
