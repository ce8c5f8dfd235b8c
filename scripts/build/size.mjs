// Prints the size of the built site's wasm modules.
import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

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

const assets = `${process.argv[2] ?? "dist"}/assets`;
const files = readdirSync(assets).filter((name) => name.endsWith(".wasm"));
for (const [prefix, what] of Object.entries(MODULES)) {
  const file = files.find((name) => name.startsWith(prefix));
  if (file === undefined) continue;
  const content = readFileSync(`${assets}/${file}`);
  const gzipped = gzipSync(content, { level: 9 }).length;
  console.log(`${what}: ${kilobytes(content.length)}, ${kilobytes(gzipped)} after gzip`);
}
