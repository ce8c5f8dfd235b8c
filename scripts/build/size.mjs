// Prints the size of the built site's wasm modules.
import { globSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";

/** Each module by the beginning of its file's name. */
const MODULES = {
  happens_before_bg: "small engine",
  full_engine_bg: "full engine",
  nodes_engine_bg: "engine for own nodes",
  checker_bg: "history checker",
  quickjs: "JavaScript sandbox",
};

/** @param {number} bytes */
const kilobytes = (bytes) => `${Math.round(bytes / 1000)} kB`;

const site = process.argv[2] ?? "dist";
const files = globSync("**/*.wasm.gz", { cwd: site }).toSorted();
for (const [prefix, what] of Object.entries(MODULES)) {
  const file = files.find((path) => path.includes(prefix));
  if (file === undefined) continue;
  const gzipped = readFileSync(`${site}/${file}`);
  const bytes = gunzipSync(gzipped).length;
  console.log(`${what}: ${kilobytes(bytes)}, ${kilobytes(gzipped.length)} after gzip`);
}
