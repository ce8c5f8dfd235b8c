// Fails if the built package's types or element are no longer compatible with those of a release.
// `node tests/package/declarations.mjs [FOLDER]` checks the package in package/, or in FOLDER.
import { join, resolve } from "node:path";
import { ROOT } from "../../scripts/lib/stages.mjs";
import { packageBreaks } from "../../scripts/released-api/npm.mjs";
import { COMPAT, RELEASES } from "../../scripts/released-api/releases.mjs";

/** The first release has no snapshot. */
const recorded = RELEASES.slice(1);
const folders = recorded.map((release) => join(COMPAT, "npm", release));
const built = resolve(process.argv[2] ?? join(ROOT, "package"));

for (const [index, release] of recorded.entries()) {
  const breaks = packageBreaks(folders.slice(0, index + 1), built);
  if (breaks.length === 0) {
    console.log(`The package is compatible with release ${release}.`);
    continue;
  }
  console.error(`The package is not compatible with release ${release}:`);
  for (const found of breaks) console.error(`  ${found}`);
  console.error("Restore these. tests/compat/README.md says how to change the interface safely.");
  process.exitCode = 1;
}
