// Measures and writes BENCHMARKS.md with its pictures:
// `node scripts/bench/benchmarks.mjs [NAME...]`. With names only these workloads are measured, the
// other results stay; `--write` measures nothing. Three names are not the binary's: `wasm`; `page`
// (or one part, as `page/size`), which needs `npm run build` before; and `porcupine`, which needs
// Go and is measured only when it is named. Results are in bench/results.json, as the measuring
// programs say them. `--quick-build` compiles with the profile `quick`, which is enough for ratios.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { cpus, totalmem } from "node:os";
import { View, parse } from "vega";
import { compile } from "vega-lite";
import { Failure, output } from "../lib/stages.mjs";

const RESULTS = "bench/results.json";
const PAGE = "BENCHMARKS.md";
const US = "happens-before";
const PROFILE = process.argv.includes("--quick-build") ? "quick" : "release";
const BENCH = `run --quiet --profile ${PROFILE} --package happens-before-bench -- --json`;

/**
 * @typedef {{ workload: string, setting: string, subject: string, unit: string, median: number,
 *   min: number, max: number, ratio: Record<string, number>, did?: string, digest?: string }} Line
 * @typedef {{ machines: Record<string, string>, lines: Line[], page: Record<string, string> }} Results
 */

/** The headline comparisons: workload, setting and peer. @type {[string, string, string][]} */
const BARS = [
  ["raft-closed", "3 servers", "raft"],
  ["raft-closed", "3 servers", "omnipaxos"],
  ["raft-closed", "5 servers", "raft"],
  ["raft-closed", "5 servers", "omnipaxos"],
  ["raft-window", "3 servers", "raft"],
  ["raft-window", "3 servers", "omnipaxos"],
  ["raft-window", "5 servers", "raft"],
  ["raft-window", "5 servers", "omnipaxos"],
  ["raft-events", "all invariants on", "raft"],
  ["raft-events", "invariants off", "raft"],
  ["messages", "trace kept", "turmoil"],
  ["messages", "trace kept", "madsim"],
  ["exploration", "Raft", "stateright"],
];

/** @param {string} line @returns {Line} */
const lineOf = (line) => JSON.parse(line);

/** @param {string} text @returns {Line[]} */
const parsed = (text) =>
  text
    .trim()
    .split("\n")
    .filter((line) => line.startsWith("{"))
    .map(lineOf);

/** Scripts that measure the built page. */
const PAGE_SCRIPTS = ["first-frame", "frames", "figures", "spacetime", "seek", "size", "checks"];

/** The file of a script that measures something. @param {string} name */
const scriptOf = (name) => `scripts/${name === "size" ? "build" : "bench"}/${name}.mjs`;

/** What one of them prints; also one that fails because a number is too high.
 * @param {string} name @returns {[string, string]} */
function printed(name) {
  console.log(`${scriptOf(name)} ...`);
  const { stdout } = spawnSync(process.execPath, [scriptOf(name)], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  if (stdout === "")
    throw new Failure(`${scriptOf(name)} says nothing: is all there that it needs?`);
  // What is indented are single files, whose names change with every build.
  return [name, stdout.replace(/^ {2}.*\n/gm, "").trim()];
}

/** @param {string[]} names @param {Results | undefined} before @returns {Results} */
function measured(names, before) {
  const wanted = (/** @type {string} */ name) => names.length === 0 || names.includes(name);
  const rustc = output("rustc", ["--version"])?.split(" ")[1] ?? "?";
  const memory = Math.round(totalmem() / 2 ** 30);
  const machine = `${cpus().length} cores of ${cpus()[0]?.model.trim()}, ${memory} GB, ${process.platform}, rustc ${rustc}, Node ${process.versions.node}${PROFILE === "quick" ? ", profile `quick`" : ""}`;
  // First what fails most easily, so that it takes no long measurement with it.
  const scripts = [
    ...PAGE_SCRIPTS.filter((name) => wanted("page") || wanted(`page/${name}`)),
    ...names.filter((name) => name === "porcupine"),
  ];
  const page = { ...before?.page, ...Object.fromEntries(scripts.map(printed)) };
  const own = names.filter((name) => !/^(?:wasm|porcupine|page(?:\/.+)?)$/.test(name));
  const native =
    names.length > 0 && own.length === 0 ? "" : output("cargo", [...BENCH.split(" "), ...own]);
  const wasm = wanted("wasm") ? output(process.execPath, ["scripts/bench/wasm.mjs", "--json"]) : "";
  if (native === undefined || wasm === undefined) throw new Failure("the benchmark does not run");
  const lines = parsed(`${native}\n${wasm}`);
  const kept = (before?.lines ?? []).filter(({ workload }) => !wanted(workload));
  const remeasured = [
    ...lines.map(({ workload }) => workload),
    ...scripts.map((name) => (name === "porcupine" ? name : `page/${name}`)),
  ];
  const machines = {
    ...before?.machines,
    ...Object.fromEntries(remeasured.map((name) => [name, machine])),
  };
  return { machines, lines: [...kept, ...lines], page };
}

/** @param {number} value */
function number(value) {
  if (value >= 1000) return Math.round(value).toLocaleString("en");
  return value >= 100 ? value.toFixed(0) : value >= 10 ? value.toFixed(1) : value.toFixed(2);
}

/** @param {Line[]} lines @param {string} workload */
const of = (lines, workload) => lines.filter((line) => line.workload === workload);

/** What was done, and what it came to. @param {string} [did] @param {string} [digest] */
const proof = (did, digest) => [did, digest && `\`${digest}\``].filter(Boolean).join(", ");

/** @param {Line[]} lines @param {string} unit */
function contests(lines, unit) {
  const rows = lines.map(({ setting, subject, median, min, max, ratio, did, digest }) => {
    const peers = Object.entries(ratio).map(([peer, times]) => `${number(times)} × ${peer}`);
    const spread = `${number(median)} (${number(min)} to ${number(max)})`;
    return `| ${setting} | ${subject === US ? "**ours**" : subject} | ${spread} | ${peers.join(", ")} | ${proof(did, digest)} |`;
  });
  return [`| | | ${unit} | | work done, digest |`, "|---|---|---|---|---|", ...rows].join("\n");
}

/** "5 servers" @param {string} setting */
const size = (setting) => Number(setting.split(" ")[0]);

/** Time for an event against a size, and the exponent from one size to the next. @param {Line[]} lines */
function growth(lines) {
  const rows = lines.map(({ setting, median, did, digest }, place) => {
    const before = lines[place - 1];
    const exponent = before
      ? (Math.log(median / before.median) / Math.log(size(setting) / size(before.setting))).toFixed(
          2,
        )
      : "";
    return `| ${setting} | ${number(median)} | ${exponent} | ${did}, \`${digest}\` |`;
  });
  return ["| | ns per event | exponent | |", "|---|---|---|---|", ...rows].join("\n");
}

/** One row for each protocol, from its two lines. @param {Line[]} lines */
function scaling(lines) {
  const rows = [...new Set(lines.map(({ setting }) => setting))].map((protocol) => {
    const own = lines.filter(({ setting }) => setting === protocol);
    return `| \`${protocol}\` | ${own.map(({ median }) => median.toFixed(1)).join(" | ")} | ${own[0]?.did} |`;
  });
  return ["| | time | memory | |", "|---|---|---|---|", ...rows].join("\n");
}

/** @param {Line} line */
const single = ({ workload, setting, subject, unit, median, min, max, did, digest }) =>
  `| \`${workload}\` | ${setting}${subject === US ? "" : `: ${subject}`} | ${number(median)} ${unit} (${number(min)} to ${number(max)}) | ${proof(did, digest)} |`;

/** @param {Line[]} lines @param {...string} workloads */
function singles(lines, ...workloads) {
  const own = lines.filter(({ workload }) => workloads.includes(workload));
  return ["| | | | |", "|---|---|---|---|", ...own.map(single)].join("\n");
}

/** @param {Line[]} lines */
function bars(lines) {
  return BARS.map(([workload, setting, peer]) => {
    const found = lines.filter(
      (line) => line.workload === workload && line.subject === US && line.setting.includes(setting),
    );
    const times = found.flatMap((line) => line.ratio[peer] ?? []);
    const name = [workload, setting].filter(Boolean).join(", ");
    return { name: `${name}: ${peer}`, times: times.length > 0 ? Math.min(...times) : 0 };
  });
}

const INK = { gridColor: "#e4e4e7", labelFontSize: 12, titleFontSize: 13, labelLimit: 400 };

/** @param {import("vega-lite").TopLevelSpec} spec @param {string} file */
async function draw(spec, file) {
  const config = { font: "system-ui, sans-serif" };
  const whole = { padding: 16, background: "white", config, ...spec };
  const view = new View(parse(compile(whole).spec), { renderer: "none" });
  writeFileSync(file, `${await view.toSVG()}\n`);
}

/** How many times as fast as each peer. @param {ReturnType<typeof bars>} rows */
const ratios = (rows) =>
  draw(
    {
      width: 420,
      data: { values: rows },
      encoding: { y: { field: "name", type: "nominal", sort: null, title: null, axis: INK } },
      layer: [
        {
          mark: { type: "bar", color: "#0072b2", height: 14 },
          encoding: {
            x: {
              field: "times",
              type: "quantitative",
              axis: { ...INK, title: "times as fast" },
            },
          },
        },
      ],
    },
    "docs/pictures/benchmarks-peers.svg",
  );

/** Cost of an event against the size of a run. @param {Line[]} lines */
const growths = (lines) =>
  draw(
    {
      width: 420,
      height: 240,
      data: {
        values: lines.map(({ workload, setting, median }) => ({
          size: Number(setting.split(" ")[0]),
          ns: median,
          of: workload === "nodes" ? "by nodes" : "by events",
        })),
      },
      mark: { type: "line", point: true },
      encoding: {
        x: {
          field: "size",
          type: "quantitative",
          scale: { type: "log" },
          axis: { ...INK, title: "nodes, or events so far", format: "~s" },
        },
        y: { field: "ns", type: "quantitative", axis: { ...INK, title: "ns an event" } },
        color: {
          field: "of",
          type: "nominal",
          title: null,
          scale: { range: ["#0072b2", "#d55e00"] },
        },
      },
    },
    "docs/pictures/benchmarks-growth.svg",
  );

/** Which results come from which machine. @param {Record<string, string>} machines */
function machineTable(machines) {
  const rows = [...new Set(Object.values(machines))].map((machine) => {
    const names = Object.keys(machines).filter((name) => machines[name] === machine);
    return `| ${machine} | ${names.map((name) => `\`${name}\``).join(", ")} |`;
  });
  return ["| Machine | Benchmarks |", "|---|---|", ...rows].join("\n");
}

/** @param {Results} results */
function markdown({ machines, lines, page }) {
  const rows = bars(lines);
  const ratioRows = rows.map(
    ({ name, times }) => `| ${name} | ${times > 0 ? number(times) : "not measured"} |`,
  );
  const section = (/** @type {string} */ workload, /** @type {string} */ unit) =>
    contests(of(lines, workload), unit);
  const template = readFileSync("bench/page.md", "utf8");
  /** @type {Record<string, string>} */
  const parts = {
    machines: machineTable(machines),
    bars: ["| | times as fast |", "|---|---|", ...ratioRows].join("\n"),
    closed: section("raft-closed", "commands/s"),
    window: section("raft-window", "commands/s"),
    events: section("raft-events", "simulated s/s"),
    messages: section("messages", "messages/s"),
    gossip: section("gossip", "messages/s"),
    exploration: section("exploration", "states/s"),
    runs: singles(lines, "first-scenario", "sweep", "seek", "million-events"),
    requests: singles(lines, "requests"),
    nodes: growth(of(lines, "nodes")),
    fifo: growth(of(lines, "fifo")),
    scaling: scaling(of(lines, "scaling")),
    length: growth(of(lines, "length")),
    ...(of(lines, "wasm").length > 0 ? { wasm: section("wasm", "ms") } : {}),
    histories: singles(
      lines,
      "register-log",
      "kv-50-clients-ok",
      "kv-50-clients-bad",
      "kv-50-clients-few-values",
      "list-append-20k",
      "hundred-keys-100k",
    ),
  };
  for (const [name, text] of Object.entries(page))
    parts[name] = ["```", `$ node ${scriptOf(name)}`, text, "```"].join("\n");
  return template.replace(
    /\{\{([\w-]+)\}\}/g,
    (_, name) => parts[name] ?? `Run \`node ${scriptOf(name)}\` to measure this.`,
  );
}

const names = process.argv.slice(2).filter((word) => !["--write", "--quick-build"].includes(word));
/** @type {Results | undefined} */
const before = existsSync(RESULTS) ? JSON.parse(readFileSync(RESULTS, "utf8")) : undefined;
const results = process.argv.includes("--write") && before ? before : measured(names, before);
writeFileSync(RESULTS, `${JSON.stringify(results, null, 1)}\n`);
writeFileSync(PAGE, markdown(results));
await ratios(bars(results.lines));
await growths(results.lines.filter(({ workload }) => ["nodes", "length"].includes(workload)));
console.log(`written: ${PAGE}, ${RESULTS}`);
