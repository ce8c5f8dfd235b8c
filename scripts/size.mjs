// Weighs what is loaded before anything plays: by the page, from dist/index.html on, and by a tag on
// somebody else's page, from dist/embed.js on. Prints a table of each and fails when a part is over
// its budget. What is fetched later, on demand, is not counted.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { extname, join, posix } from "node:path";
import { gzipSync } from "node:zlib";

const DIST = "dist";
/** @typedef {"wasm" | "scripts" | "fonts" | "rest"} Part */
/**
 * What loads before play weighs at most `all`, gzip -9, in bytes; and so it is split.
 * @typedef {{ name: string, from: string[], all: number, parts: Partial<Record<Part, number>> }} Budget
 */
/** @type {Budget[]} */
const BUDGETS = [
  {
    name: "the page",
    from: ["index.html"],
    all: 200_000,
    parts: { wasm: 74_000, scripts: 73_000, fonts: 33_000, rest: 8_600 },
  },
  {
    // What the engine of tags can play stands in `rehearse.mjs`; beyond that the whole one comes.
    // The small player is fetched by the element, when its tag comes near.
    name: "a tag that plays Raft",
    from: ["embed.js", chunk("small")],
    all: 110_000,
    parts: { wasm: 85_000, scripts: 25_000 },
  },
  {
    name: "a tag that goes beyond that: all of Raft",
    from: ["embed.js", chunk("small"), chunk("beyond")],
    all: 245_000,
    parts: {},
  },
];
/** How xtask built the wasm: with a standard library of its own, or a larger one. */
const HOW = "web/generated/how.txt";

/** @type {Record<string, Part>} */
const PARTS = { ".wasm": "wasm", ".gzip": "wasm", ".js": "scripts", ".woff2": "fonts" };

/** As it travels: what is packed already travels as it is. @param {string} file */
function weight(file) {
  const content = readFileSync(join(DIST, file));
  return extname(file) === ".gzip" ? content.length : gzipSync(content, { level: 9 }).length;
}

/**
 * The files that a file names and that the browser fetches with it: links and scripts of HTML,
 * static imports and addresses of scripts, addresses of style sheets. A dynamic `import()` is
 * left out: it is made on demand. So is what only a page that is being installed needs.
 * @param {string} file
 */
function references(file) {
  const text = readFileSync(join(DIST, file), "utf8");
  /** @type {Record<string, RegExp[]>} */
  const patterns = {
    ".html": [
      /<(?:link(?! rel="(?:manifest|apple-touch-icon)")|script|img)\b[^>]*?\b(?:href|src)="([^"#:]+)"/g,
    ],
    ".js": [/\b(?:import|from)\s*["'`]([^"'`]+)["'`]/g, /new URL\(\s*["'`]([^"'`]+)["'`]/g],
    ".css": [/url\(\s*["']?([^"')]+)["']?\s*\)/g],
  };
  const own = patterns[extname(file)] ?? [];
  const found = own.flatMap((pattern) =>
    [...text.matchAll(pattern)].map((match) => match[1] ?? ""),
  );
  return found
    .map((name) => posix.join(posix.dirname(file), name))
    .filter((name) => extname(name) !== "" && existsSync(join(DIST, name)));
}

/** The file of a part that is fetched on demand. @param {string} name */
function chunk(name) {
  const file = readdirSync(join(DIST, "assets")).find((known) => known.startsWith(`${name}-`));
  if (file === undefined) throw new Error(`the site has no part called ${name}`);
  return `assets/${file}`;
}

/** Everything that these files lead to. @param {string[]} from */
function loadedFrom(from) {
  const seen = new Set(from);
  for (const file of seen) for (const next of references(file)) seen.add(next);
  return [...seen].toSorted().map((file) => ({
    file,
    part: PARTS[extname(file)] ?? "rest",
    bytes: weight(file),
  }));
}

/** @param {{ bytes: number }[]} files */
const sum = (files) => files.reduce((total, { bytes }) => total + bytes, 0);
/** @param {number} bytes */
const kilo = (bytes) => (bytes / 1000).toFixed(1).padStart(7);

let over = false;
/** @param {string} part @param {number} bytes @param {number} budget */
function row(part, bytes, budget) {
  const verdict = bytes > budget ? "  OVER" : "";
  over ||= bytes > budget;
  console.log(`${part.padEnd(22)}${kilo(bytes)}${kilo(budget)}${verdict}`);
}

for (const { name, from, all, parts } of BUDGETS) {
  const files = loadedFrom(from);
  console.log(`\n${name}, before play, gzip -9, kB and budget`);
  for (const [part, budget] of Object.entries(parts)) {
    const own = files.filter((entry) => entry.part === part);
    for (const { file, bytes } of own) console.log(`  ${file.padEnd(40)}${kilo(bytes)}`);
    row(part, sum(own), budget);
  }
  row("all", sum(files), all);
}

const LOADER = "embed.js";
if (readdirSync(DIST).includes(LOADER)) {
  const bytes = readFileSync(join(DIST, LOADER)).length;
  over ||= bytes > 1000;
  console.log(
    `${`${LOADER} (not gzipped)`.padEnd(22)}${kilo(bytes)}${kilo(1000)}${bytes > 1000 ? "  OVER" : ""}`,
  );
}
if (over && !readFileSync(HOW, "utf8").startsWith("own")) {
  console.warn("over budget, because the wasm was built without rust-src");
} else if (over) {
  console.error("over budget");
  process.exit(1);
}
