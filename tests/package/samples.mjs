// Runs the JavaScript samples in the package's README, and imports each of its entry points.
// Usage: node tests/package/samples.mjs [PROJECT], where the project has installed the package.
// Without one, the package is the one that has been built in package/.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { ROOT } from "../../scripts/lib/stages.mjs";

using scratch = mkdtempDisposableSync(join(tmpdir(), "happens-before-samples-"));
const project = process.argv[2] ?? scratch.path;
const installed = join(project, "node_modules/happens-before");
if (project === scratch.path) cpSync(join(ROOT, "package"), installed, { recursive: true });

/** @param {string} name */
const read = (name) => readFileSync(join(installed, name), "utf8");

/** What a module prints when it runs in the project. @param {string} input */
const outputOf = (input) =>
  execFileSync(process.execPath, ["--input-type=module"], {
    cwd: project,
    input,
    encoding: "utf8",
  });

const samples = [...read("README.md").matchAll(/^```js\n([^]*?)^```/gm)];
const printed = samples.map(([, code = ""]) => outputOf(code)).join("");
// The sample of `Run` prints each verdict, and then the digest.
assert.match(printed, /^(?:.+ holds\n)+[\da-f]{16}\n$/);

const entries = Object.keys(JSON.parse(read("package.json")).exports);
for (const entry of entries.filter((it) => !it.endsWith(".json")))
  outputOf(`import "${posix.join("happens-before", entry)}";`);
