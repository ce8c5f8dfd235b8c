// Turns the benchmarks' results into Markdown: the summary in BENCHMARKS.md, or every row.
import { Failure } from "../lib/stages.mjs";

/**
 * @typedef {{ workload: string, setting: string, subject: string, unit: string, median: number,
 *   min: number, max: number, ratio: Record<string, number>, did?: string, digest?: string }} Line
 * @typedef {{ machine: string, lines: Line[], reports: Record<string, string> }} Results
 */

const US = "happens-before";

/** A row's title, its workload, a part of its settings, and its peers.
 * @type {[string, string, string, string[]][]} */
const COMPARISONS = [
  ["Raft, one command at a time", "raft-closed", "", ["raft", "omnipaxos"]],
  ["Raft, 1,024 commands in flight", "raft-window", "", ["raft", "omnipaxos"]],
  ["Raft in our simulator, with checks and trace", "raft-events", "all invariants on", ["raft"]],
  ["Simulated messages, with trace", "messages", "trace kept", ["turmoil", "madsim"]],
  ["Model checking two-phase commit, same states", "exploration", "two-phase", ["stateright"]],
  ["Model checking Raft, different states", "exploration", "Raft", ["stateright"]],
];

/** A row's title, its workload, a part of its setting, and its unit.
 * @type {[string, string, string, string][]} */
const SPEEDS = [
  ["Random runs of Raft, on one thread", "sweep", " 1 thread", "runs/s"],
  ["A load balancer with ten servers, as in a sweep", "requests", "dropped", "requests/s"],
  ["A design of a shop, as in a sweep", "design", "dropped", "requests/s"],
  ["Checking a history of 100,000 operations", "hundred-keys-100k", "unique", "ms"],
];

/** Three significant digits. @param {number} value */
const number = (value) => value.toLocaleString("en", { maximumSignificantDigits: 3 });

/** @param {number[]} values */
function range(values) {
  const digits = { minimumSignificantDigits: 2, maximumSignificantDigits: 2 };
  const ends = [Math.min(...values), Math.max(...values)];
  return [...new Set(ends.map((end) => end.toLocaleString("en", digits)))].join(" to ");
}

/** @param {string[]} header @param {string[][]} rows */
const table = (header, rows) =>
  [header, header.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");

/** @template T @param {T[]} found @param {string} what @returns {T[]} */
function required(found, what) {
  if (found.length === 0) throw new Failure(`The results lack ${what}.`);
  return found;
}

/** @param {Line[]} own @param {string} peer */
const against = (own, peer) =>
  range(
    required(
      own.flatMap(({ ratio }) => ratio[peer] ?? []),
      `the peer ${peer}`,
    ),
  );

/** The median and the worst of some ratios. @param {number[]} sorted */
const spread = (sorted) =>
  `${range([sorted[sorted.length >> 1] ?? 0])} times as much; at worst ${range(sorted.slice(-1))}`;

/** The template with its `{{names}}` filled in. A missing result is an error.
 * @param {Results} results @param {string} template */
export function summary({ machine, lines, reports }, template) {
  /** @param {string} workload @param {string} setting @param {(line: Line) => boolean} [fits] */
  const select = (workload, setting, fits = (line) => line.subject === US) =>
    required(
      lines.filter((it) => it.workload === workload && it.setting.includes(setting) && fits(it)),
      `${workload} ${setting}`,
    );
  /** The groups of each match in a script's report. @param {string} name @param {RegExp} pattern */
  const read = (name, pattern) =>
    required([...(reports[name] ?? "").matchAll(pattern)], name).map((match) => match.slice(1));

  const comparisons = COMPARISONS.map(([title, workload, setting, peers]) => [
    title,
    peers.map((peer) => `${against(select(workload, setting), peer)} × \`${peer}\``).join(", "),
  ]);
  const etcd = read("porcupine", /: median +(.+)/g).map(([cells = ""]) => cells.split(/ +/));
  /** @param {number} column That of Porcupine. Ours is the next. */
  const againstPorcupine = (column) =>
    `${range(etcd.map((row) => Number(row[column]) / Number(row[column + 1])))} × Porcupine`;
  comparisons.push(
    ["Checking a typical etcd log that is already parsed", againstPorcupine(0)],
    ["The same, from the file to the verdict", againstPorcupine(2)],
    ...read("simpy", /^(the .+): (\S+ × SimPy)/gm).map(([name, ratio = ""]) => [
      `A design of a shop, in ${name}`,
      ratio,
    ]),
  );

  const speeds = SPEEDS.flatMap(([title, workload, setting, unit]) =>
    select(workload, setting, (line) => line.unit === unit).map(({ median }) => [
      title,
      `${number(median)} ${unit}`,
    ]),
  );
  /** @param {string} unit */
  const ratios = (unit) =>
    select("scaling", "", (line) => line.unit === unit)
      .map(({ median }) => median)
      .toSorted((a, b) => a - b);
  const scaling = ratios("times the time");
  const inChromium = select("wasm", "", (line) => line.subject === "wasm in Chromium");
  speeds.push(
    ["The time of a run ten times as long, over all protocols", spread(scaling)],
    ["The same with a server that keeps crashing", spread(ratios("times the time with crashes"))],
    ["WebAssembly in Chromium", `${against(inChromium, "native")} of the native speed`],
    ["The first frame, at 10 Mbit/s", read("page/first-frame", /round trip: (\d+ ms)/g).join("")],
  );
  const slowed = /^(the home page|the essentials|town), slowed +median ([\d.]+)/gm;
  speeds.push(
    [
      "First scenarios that draw 95% of their frames in 16.7 ms",
      read("page/figures", /^(\d+ of \d+) are within/gm).join(""),
    ],
    ...read("page/figures", slowed).map(([name, ms]) => [
      `The median frame of ${name}, with the CPU slowed four times`,
      `${ms} ms`,
    ]),
  );

  const sizes = read("page/size", /^(.+): (\d+) kB, (\d+) kB/gm).map(([name = "", ...kB]) => [
    `The ${name}`,
    ...kB.map((size) => `${Number(size).toLocaleString("en")} kB`),
  ]);
  const visits = read("page/first-visit", /^(.+): (\d+) kB in (\d+) files/gm).map(
    ([name = "", kB, files = ""]) => [name, `${(Number(kB) / 1000).toFixed(1)} MB`, files],
  );
  /** @type {Record<string, string>} */
  const parts = {
    machine,
    comparisons: table(["Workload", "Our speed"], comparisons),
    speeds: table(["Workload", "Result"], speeds),
    jobs: read("jobs", /^(\|.*)/gm).join("\n"),
    sizes: table(["WebAssembly module", "Size", "After gzip"], sizes),
    visits: table(["Visit to the site", "Downloaded, after gzip", "Files"], visits),
  };
  return template.replaceAll(/\{\{(\w+)\}\}/g, (name, key) => parts[key] ?? name);
}

/** @param {Line} line */
const detailRow = ({ setting, subject, unit, median, min, max, ratio, did = "", digest }) => [
  setting,
  subject === US ? "ours" : subject,
  `${number(median)} ${unit}`,
  `${number(min)} to ${number(max)}`,
  Object.entries(ratio)
    .map(([peer, times]) => `${number(times)} × ${peer}`)
    .join(", "),
  did,
  digest ?? "",
];

/** A table for each workload, and each script's report. @param {Results} results */
export function details({ machine, lines, reports }) {
  const header = ["Setting", "Subject", "Median", "Range", "Ratio", "Work done", "Digest"];
  const tables = [...new Set(lines.map(({ workload }) => workload))].map((name) => {
    const rows = lines.filter(({ workload }) => workload === name).map(detailRow);
    return `## ${name}\n\n${table(header, rows)}`;
  });
  const texts = Object.entries(reports).map(([name, text]) => `## ${name}\n\n~~~\n${text}\n~~~`);
  return [`Measured on ${machine}.`, ...tables, ...texts].join("\n\n");
}
