// A user's bundler copies a worker as it is, so a worker of the package must import no other file.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../scripts/lib/stages.mjs";

const DIST = join(ROOT, "package/dist");
const workers = globSync("**/*worker-????????.js", { cwd: DIST });
assert.ok(
  workers.some((name) => name.includes("explore-worker")),
  workers.join(),
);
for (const name of workers.filter((it) => /(?:^|[\\/])assets[\\/]/.test(it))) {
  const imported = /(?:\bimport\s*\(?|\bfrom)\s*["'`](\.[^"'`]+)/.exec(
    readFileSync(join(DIST, name), "utf8"),
  );
  assert.equal(imported?.[1], undefined, `${name} imports another file`);
}
