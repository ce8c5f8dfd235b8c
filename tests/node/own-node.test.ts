// JavaScript nodes from the scenario's text to a verdict: the engine together with the sandbox.
import { expect, test } from "vitest";
import { exportsOf } from "../../web/engine/builds.js";
import { starterFor } from "../../web/player/features/code/starters.js";
import { Run } from "../../web/package/run.js";

const scenario = (lines: string, program: string): string =>
  `protocol maelstrom\nset time-limit 3s\n${lines}\n${program.trim().replaceAll(/^/gm, "| ")}\n`;

const broadcast = (send: string): string => `
const node = require("./node");
const seen = new Set();
node.show(() => ({ messages: seen.size }));
node.on("topology", (request) => node.reply(request, { type: "topology_ok" }));
node.on("read", (request) => node.reply(request, { type: "read_ok", messages: [...seen] }));
node.on("broadcast", (request) => {
  const { message } = request.body;
  if (!seen.has(message)) {
    seen.add(message);
    console.error("new value", message);
    for (const peer of node.peers()) node.${send}(peer, { type: "broadcast", message });
  }
  node.reply(request, { type: "broadcast_ok" });
});
node.main();`;

const PARTITIONED = "set workload broadcast\nset rate 10\nat 1s partition n0 | n1 n2\nend 7s";

function finish(run: Run): string[] {
  while (run.advance() === "violated");
  return run.verdicts.map(({ status }) => status);
}

test("a broadcast survives a partition only if it retries", async () => {
  const retrying = await Run.from(scenario(PARTITIONED, broadcast("retryRPC")));
  expect(finish(retrying)).toEqual(["holds", "holds", "holds"]);
  const forgetful = await Run.from(scenario(PARTITIONED, broadcast("send")));
  expect(finish(forgetful)).toEqual(["holds", "violated", "holds"]);
});

test("a run that was rewound and changed equals a fresh run of its scenario", async () => {
  const run = await Run.from(scenario(`seed 2\n${PARTITIONED}`, broadcast("retryRPC")));
  finish(run);
  run.seek(500_000);
  run.act("pause n1 for 300ms");
  finish(run);
  const { text, digest } = run;
  // The recorded outputs are kept until their runs are freed and another program starts.
  run.free();
  await Run.from(scenario("nodes 1", "1;"));
  const fresh = await Run.from(text);
  finish(fresh);
  expect(fresh.digest).toBe(digest);
});

test("an exception names the program's line, and an endless loop ends its node", async () => {
  const throwing = await Run.from(scenario("nodes 1", "let a;\na.b;"));
  throwing.advance();
  expect(throwing.violation?.statement).toMatch(/^At line 2, n0 stopped: .*TypeError/);
  const looping = await Run.from(scenario("nodes 1", "for (;;);"));
  looping.advance();
  expect(looping.violation?.statement).toContain("n0 stopped");
});

const counter = (refresh: string): string => `
const node = require("./node");
node.on("add", async (request) => {
  for (;;) {
    const sum = await node.seqKv.read("sum", 0);
    if (await node.seqKv.cas("sum", sum, sum + request.body.delta, { create: true })) break;
  }
  node.reply(request, { type: "add_ok" });
});
node.on("read", async (request) => {
  ${refresh}
  node.reply(request, { type: "read_ok", value: await node.seqKv.read("sum", 0) });
});
node.main();`;

test("a counter in seq-kv is valid only if its reads are made fresh", async () => {
  const lines = "nodes 5\nlatency 1ms\nset workload g-counter\nset rate 30";
  const refresh = 'await node.seqKv.write("fresh", Math.random());';
  expect(finish(await Run.from(scenario(lines, counter(refresh))))[1]).toBe("holds");
  expect(finish(await Run.from(scenario(lines, counter(""))))[1]).toBe("violated");
});

const echo = (print: string, id = "body.msg_id"): string => `
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: body.type + "_ok", echo: body.echo, in_reply_to: ${id} };
  const message = { src: dest, dest: src, body: reply };
  ${print};
});`;

test("common mistakes get a diagnosis that names the fix", async () => {
  const unended = "process.stdout.write(JSON.stringify(message))";
  const right = "console.log(JSON.stringify(message))";
  for (const [lines, program, cure] of [
    ["", echo(unended), "without a line feed; end each message with a newline"],
    ["", echo(`if (src === "c0") ${right}; else ${unended}`), "without a line feed"],
    ["", echo("console.log(message)"), "JSON.stringify"],
    ["", echo("console.error(JSON.stringify(message))"), "messages belong on standard output"],
    ["", echo(right, 'src === "c0" ? 1 : 1000'), "Copy each request's msg_id"],
    ["", 'require("./node");', "call node.main()"],
    ["nodes 5\nlatency 1ms\nset workload g-counter\nset rate 30", counter(""), "seq-kv gave n"],
  ] as const) {
    const text = scenario(`${lines}\nend 9s`, program);
    await Run.from(text);
    const engine = new (exportsOf("nodes_engine").Engine)(text);
    engine.seek(9_000_000);
    expect(engine.violation()?.statement).toContain(cure);
    engine.free();
  }
});

const relay = (forward: string): string => `
const node = require("./node");
const seen = new Set();
let neighbours = [];
node.on("topology", (request) => {
  neighbours = request.body.topology[node.nodeId()];
  node.reply(request, { type: "topology_ok" });
});
node.on("read", (request) => node.reply(request, { type: "read_ok", messages: [...seen] }));
node.on("broadcast", (request) => {
  const { message } = request.body;
  node.reply(request, { type: "broadcast_ok" });
  seen.add(message);
  for (const peer of neighbours) ${forward};
});
node.main();`;

async function firstViolation(lines: string, program: string) {
  const run = await Run.from(scenario(`${lines}\nend 9s`, program));
  run.advance();
  return run.violation?.statement;
}

test.each([
  ["to everyone", 'node.send(peer, { type: "broadcast", message })'],
  ["not back", 'if (peer !== request.src) node.send(peer, { type: "broadcast", message })'],
  ["with retries", 'node.retryRPC(peer, { type: "broadcast", message })'],
  ["with a sender", 'node.send(peer, { type: "broadcast", message, from: node.nodeId() })'],
])("a message loop is named: forwarding %s", async (_, forward) => {
  for (const lines of ["nodes 5\nlatency 5ms", "nodes 25\nlatency 100ms"])
    expect(await firstViolation(`${lines}\nset workload broadcast`, relay(forward))).toMatch(
      /is in a message loop.*only new ones/,
    );
});

test("a rumour that each node passes on a few times is not a message loop", async () => {
  const counted = "node.send(peer, { type: 'broadcast', message })";
  const program = relay(counted)
    .replace("const seen", "const heard = {};\nconst seen")
    .replace(
      "  for (const peer",
      "  heard[message] = (heard[message] ?? 0) + 1;\n  if (heard[message] <= 6) for (const peer",
    );
  const lines = "nodes 3\nlatency 5ms\nset workload broadcast\nset rate 80";
  expect(await firstViolation(lines, program)).toBeUndefined();
});

test("a token that circulates for the whole run is not a message loop", async () => {
  const program = `
const node = require("./node");
const next = () => node.nodeIds()[(node.nodeIds().indexOf(node.nodeId()) + 1) % 3];
node.on("init", () => node.nodeId() === "n0" && node.send(next(), { type: "token", laps: 0 }));
node.on("token", ({ body }) => node.send(next(), { type: "token", laps: body.laps + 1 }));
node.on("echo", (request) => node.reply(request, { type: "echo_ok", echo: request.body.echo }));
node.main();`;
  expect(await firstViolation("nodes 3\nlatency 2ms", program)).toBeUndefined();
});

test("a program that uses the library is told what it forgot, in the library's words", async () => {
  const start = 'const node = require("./node");\n';
  const returns = 'node.on("echo", ({ body }) => ({ type: "echo_ok", echo: body.echo }));\n';
  for (const [program, cure] of [
    [`${start}${returns}node.main();`, 'must call node.reply(request, { type: "echo_ok"'],
    [`${start}${returns}// node.main();`, "At the end of the program, call node.main()"],
    [`${start}node.on("echo", (request) => {\n  f(request);\n`, "bracket that is never closed"],
  ] as const)
    expect(await firstViolation("nodes 1", program)).toContain(cure);
});

test("a node finds its records on the disk after a restart", async () => {
  const program = `
const node = require("./node");
node.show(() => ({ boots: boots + 1 }));
const boots = node.disk.read().length;
node.disk.append("boot");
node.main();`;
  const lines = "nodes 1\nset rate 0\nat 1s crash n0\nat 2s restart n0\nexpect n0 boots 2";
  expect(finish(await Run.from(scenario(`${lines}\nend 3s`, program))).at(-1)).toBe("holds");
});

test("a search finds a failing seed and shrinks its faults", async () => {
  const lines = "set workload broadcast\nchaos intensity=3 partition until 3s\nend 7s";
  const text = scenario(lines, broadcast("send"));
  await Run.from(text);
  const explorer = new (exportsOf("nodes_engine").Explorer)(text);
  expect(explorer.begin(explorer.search(1, 20))).toBe(true);
  while (!explorer.shrink(20)?.over);
  expect(explorer.text()).not.toContain("chaos");
  expect(explorer.text()).toContain("expect violated results are valid");
  expect(explorer.text()).toContain("| node.main();");
});

test("a recording plays with its bodies and logs", async () => {
  const text = scenario("set workload broadcast\nat 1ms c1 broadcast 77", broadcast("send"));
  await Run.from(text);
  const { Engine, Recording } = exportsOf("nodes_engine");
  const run = new Engine(text);
  run.seek(100_000);
  const recording = new Recording(run.exported("recording"));
  const words = Array.from({ length: run.events() }, (_, event) => recording.event_words(event));
  expect(words).toContain("n0: new value 77");
  expect(words).toContain('n1 receives message #1 from n0: {"type":"broadcast","message":77}');
});

test("each workload's starter code is correct on one node, and only echo's on several", async () => {
  const first = await Run.from(starterFor("echo"));
  const { unit } =
    new (exportsOf("nodes_engine").Engine)(first.text).declaration().parameters[0] ?? {};
  const workloads = typeof unit === "object" ? unit.Choice : [];
  expect(workloads).toHaveLength(10);
  for (const workload of workloads) {
    const text = starterFor(workload);
    const alone = await Run.from(text.replace(/^nodes \d+/m, "nodes 1"));
    expect(finish(alone), workload).toEqual(["holds", "holds", "holds"]);
    expect(alone.summary?.operations.started).toBeGreaterThan(5);
    if (workload !== "echo") expect(finish(await Run.from(text))[1], workload).toBe("violated");
  }
});
