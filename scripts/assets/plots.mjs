// `node scripts/assets/plots.mjs`: measures what a failure detector's timeout costs and rewrites
// the table and the plot of bench/SCORES.md.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";

const PAGE = "bench/SCORES.md";
const PICTURE = "bench/failure-detectors.svg";
const TEST = "a_longer_timeout_errs_less_and_notices_later";

/** One measurement. @typedef {{ detector: string, setting: string, wrong: number, delay: number }} Row */

/** @returns {Row[]} */
function measured() {
  const words = `test --quiet --release --package happens-before-protocols --lib ${TEST} -- --ignored --nocapture`;
  const { stdout, status } = spawnSync("cargo", words.split(" "), {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  if (status !== 0) throw new Error(`${TEST} failed`);
  const line =
    /^(\w+), (\w+) (\S+)(| ms): ([\d.]+) false suspicions a minute, noticed after (\d+) ms$/gm;
  return [...stdout.matchAll(line)].map(
    ([, detector = "", name = "", value = "", unit = "", wrong, delay]) => ({
      detector,
      setting: `${name} ${value}${unit}`,
      wrong: Number(wrong),
      delay: Number(delay),
    }),
  );
}

/** @param {Row[]} rows */
const table = (rows) =>
  [
    "| Detector | False suspicions per minute | Detection time |",
    "|---|---|---|",
    ...rows.map(
      ({ detector, setting, wrong, delay }) =>
        `| ${detector}, ${setting} | ${wrong.toFixed(1)} | ${delay} ms |`,
    ),
  ].join("\n");

/** The edges of the plotting area, in pixels. */
const [LEFT, RIGHT, TOP, BOTTOM] = [72, 692, 16, 376];

/** Each detector's colour, the outline of its points, and where their labels go. */
const SERIES = [
  {
    name: "heartbeat",
    colour: "#0072b2",
    shape: "m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0",
    anchor: "end",
    dx: -8,
    dy: 12,
  },
  { name: "ping", colour: "#d55e00", shape: "m-4-4h8v8h-8z", anchor: "start", dx: 8, dy: -4 },
  { name: "phi", colour: "#009e73", shape: "m0-5l5 9h-10z", anchor: "middle", dx: 0, dy: 18 },
];

/** @param {number} delay From 50 to 650 ms. */
const x = (delay) => Math.round(LEFT + ((delay - 50) / 600) * (RIGHT - LEFT));
/** The scale is logarithmic, but has a place for 0. @param {number} wrong From 0 to 4,000. */
const y = (wrong) => Math.round(BOTTOM - (Math.log1p(wrong) / Math.log1p(4000)) * (BOTTOM - TOP));

/** One detector's line, points and entry in the legend.
 * @param {Row[]} rows @param {(typeof SERIES)[number]} series @param {number} index */
function curve(rows, { name, colour, shape, anchor, dx, dy }, index) {
  const points = rows
    .filter(({ detector }) => detector === name)
    .map(({ setting, delay, wrong }) => ({
      at: `${x(delay)} ${y(wrong)}`,
      label: setting.split(" ")[1],
    }));
  const legendY = TOP + 22 + 20 * index;
  const unit = name === "phi" ? "threshold" : "timeout in ms";
  return [
    `<g fill="${colour}" font-size="10" text-anchor="${anchor}">`,
    `<path d="M${points.map(({ at }) => at).join("L")}" fill="none" stroke="${colour}" stroke-width="1.5" opacity=".6"/>`,
    ...points.map(
      ({ at, label }) =>
        `<g transform="translate(${at})"><path d="${shape}"/><text x="${dx}" y="${dy}">${label}</text></g>`,
    ),
    `<path d="M${RIGHT - 190} ${legendY}${shape}"/></g>`,
    `<text x="${RIGHT - 178}" y="${legendY + 4}">${name} (${unit})</text>`,
  ];
}

/** False suspicions against detection time, with a point for each timeout or threshold. @param {Row[]} rows */
const plot = (rows) =>
  [
    '<svg xmlns="http://www.w3.org/2000/svg" width="712" height="432" viewBox="0 0 712 432" font-family="system-ui, sans-serif" font-size="12">',
    '<rect width="712" height="432" fill="#fff"/>',
    ...[100, 200, 300, 400, 500, 600].flatMap((delay) => [
      `<path d="M${x(delay)} ${TOP}V${BOTTOM}" stroke="#e4e4e7"/>`,
      `<text x="${x(delay)}" y="${BOTTOM + 26}" text-anchor="middle">${delay}</text>`,
    ]),
    ...[0, 1, 10, 100, 1000].flatMap((wrong) => [
      `<path d="M${LEFT} ${y(wrong)}H${RIGHT}" stroke="#e4e4e7"/>`,
      `<text x="${LEFT - 8}" y="${y(wrong) + 4}" text-anchor="end">${wrong.toLocaleString("en")}</text>`,
    ]),
    `<path d="M${LEFT} ${TOP}V${BOTTOM}H${RIGHT}" fill="none" stroke="#888"/>`,
    '<g font-size="13" font-weight="bold" text-anchor="middle">',
    `<text x="${(LEFT + RIGHT) / 2}" y="${BOTTOM + 46}">Mean time until a crash is noticed, in ms</text>`,
    `<text transform="translate(22 ${(TOP + BOTTOM) / 2}) rotate(-90)">False suspicions per minute</text></g>`,
    ...SERIES.flatMap((series, index) => curve(rows, series, index)),
    "</svg>",
  ].join("\n");

const rows = measured();
const page = readFileSync(PAGE, "utf8");
const old = /\| Detector \| False suspicions per minute \|[^\n]*\n(?:\|[^\n]*\n)*/;
if (rows.length === 0 || !old.test(page))
  throw new Error("nothing was measured, or the page has no table to replace");
writeFileSync(PAGE, page.replace(old, `${table(rows)}\n`));
writeFileSync(PICTURE, `${plot(rows)}\n`);
console.log(`${table(rows)}\n\nwritten into ${PAGE} and ${PICTURE}`);
