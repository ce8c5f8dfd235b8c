// Scenarios with JavaScript nodes, for the tests in Chromium, Firefox and WebKit.

/** @param {string} lines @param {string} program */
export const scenarioWith = (lines, program) =>
  `protocol maelstrom\n${lines}\n${program.trim().replaceAll(/^/gm, "| ")}\n`;

/** A correct broadcast node. */
export const GOSSIP = `const node = require("./node");
const seen = new Set();
node.show(() => ({ seen: seen.size }));
node.on("topology", (request) => node.reply(request, { type: "topology_ok" }));
node.on("read", (request) => node.reply(request, { type: "read_ok", messages: [...seen] }));
node.on("broadcast", (request) => {
  const { message } = request.body;
  if (!seen.has(message)) {
    seen.add(message);
    console.error("<b>new</b>", message, Math.sin(Math.random()), new Date().toISOString());
    for (const peer of node.peers())
      if (peer !== request.src) node.retryRPC(peer, { type: "broadcast", message });
  }
  node.reply(request, { type: "broadcast_ok" });
});
node.main();`;

/** A Markdown page whose scenario passes only if its program is run and judged.
 * @param {string} [reply] What the node answers to `echo`. */
export function pageWithProgram(reply = "request.body.echo") {
  const program = `const node = require("./node");
node.on("echo", (request) => node.reply(request, { type: "echo_ok", echo: ${reply} }));
node.main();`;
  const scenario = scenarioWith("nodes 1\nset time-limit 2s\nend 3s", program);
  return `# Echo\n\n\`\`\`happens-before\n${scenario}\`\`\`\n`;
}

/**
 * Prints its progress, so that the digest covers the exact point at which a limit ends it.
 * @param {string} code
 */
const endless = (code) =>
  `for (let n = 0; ; n++) { if (n % 1000 === 0) console.error(n); ${code} }`;

/** A program for each limit of the sandbox, and words of the diagnosis.
 * @type {[program: string, diagnosis: string][]} */
const AT_LIMITS = [
  ["for (let n = 0; ; n++) if (n % 10007 === 0) console.error(n);", "units of work"],
  ["const f = (n) => { console.error(n); f(n + 1); }; f(0);", "out of stack"],
  ["for (const a = []; ; ) console.error(a.push(new ArrayBuffer(1e6)));", "64 MiB of memory"],
  [
    endless('console.log(\'{"src":"n0","dest":"n0","body":{"type":"a"}}\');'),
    "lines to standard output",
  ],
  [endless("console.error(n);"), "lines to its log"],
  [endless("disk.append(n);"), "records in one step"],
  ['setInterval(() => disk.append("x".repeat(1e5)), 1);', "disk is full"],
  [
    "setInterval(() => { for (let n = 0; n < 1000; n++) setTimeout(() => {}, 1e6); }, 1);",
    "timers",
  ],
  ["const f = () => setImmediate(f); f();", "in a row"],
  [endless("show({ [n]: n });"), "fields"],
];

export const END_US = 6_000_000;

/** Runs whose digests must be the same everywhere, each with words of its violation, if it has one.
 * @type {{ text: string, diagnosis: string }[]} */
export const PORTABLE_RUNS = [
  {
    text: scenarioWith(
      "nodes 5\nset workload broadcast\nset time-limit 2s\nat 1s partition n0 n1 | n2 n3 n4\nend 6s",
      GOSSIP,
    ),
    diagnosis: "",
  },
  ...AT_LIMITS.map(([program, diagnosis]) => ({
    text: scenarioWith("nodes 1\nend 6s", program),
    diagnosis,
  })),
  {
    text: scenarioWith("nodes 12\nend 6s", "globalThis.kept = new ArrayBuffer(50e6);"),
    diagnosis: "All nodes together",
  },
];

/** Plays a scenario to its end with the built package under Node. @param {string} text */
export async function underNode(text) {
  /** @type {typeof import("../web/package/index.js")} */
  const { Run } = await import(new URL("../dist/index.js", import.meta.url).href);
  const run = await Run.from(text);
  run.seek(END_US);
  const result = { digest: run.digest, statement: run.violation?.statement ?? "" };
  run.free();
  return result;
}
