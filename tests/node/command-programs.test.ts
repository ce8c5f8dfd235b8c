// The command runs JavaScript nodes in wasmi, and the engine runs them in V8. Both must give the
// same digests and verdicts.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { Run } from "../../web/package/run.js";
import { END_US, PORTABLE_RUNS, scenarioWith } from "../own-node.mjs";
import { COMMAND } from "./command.js";

/** Hands out IDs from a counter on the disk, and logs all that could differ between runtimes. */
const counter = (store: string): string => `
const node = require("./node");
let last = disk.read().at(-1) ?? 0;
show(() => ({ last, long: "a" + "😀".repeat(300) }));
setInterval(() => console.error(new Date(), performance.now(), Math.random() ** 0.3), 333.3);
console.error("é\\ud800", 7n ** 30n, ...new Uint8Array(Float64Array.of(last / last).buffer));
node.on("generate", async (request) => {
  const id = ++last;
  ${store}
  await node.sleep(require("./delay")());
  node.reply(request, { type: "generate_ok", id: node.nodeId() + "-" + id });
});
node.main();
// file: delay.js
module.exports = () => crypto.randomInt(20);`;

const CRASHES = `nodes 2
set workload unique-ids
set rate 20
set time-limit 3s
set timeout 1s
at 1s crash n0
at 1500ms restart n0
at 2s pause n1 for 300ms
end 6s`;

const FAILURES: [program: string, diagnosis: string][] = [
  ["setTimeout(() => null.x, 5);", "Uncaught TypeError"],
  ["let a = ;", "Uncaught SyntaxError"],
  ["setTimeout(() => {", "ends too early"],
  ["Promise.reject({ code: 4 }); Promise.reject(5);", "rejection: { code: 4 }"],
  ["throw { get a() { for (;;); } };", "cannot be printed"],
  ["try { process.exit(1e21); } catch {}", "process.exit(1e+21)"],
  ['process.stdout.write("x".repeat(5e6));', "4 MiB to standard output"],
  ['process.stderr.write("x".repeat(2e6));', "1 MiB to its log"],
  ['JSON.parse("[".repeat(1e5));', "out of stack"],
  ['eval("(".repeat(1e4));', "out of stack"],
  ["const f = (n) => { console.error(n); [n + 1, 0].map(f); }; f(0);", "out of stack"],
  ["const f = (n) => n && f(n - 1) + 1; throw f(400);", "Uncaught 400"],
];

const RUNS = [
  ...PORTABLE_RUNS,
  { text: scenarioWith(CRASHES, counter("disk.append(id); await disk.sync();")), diagnosis: "" },
  { text: scenarioWith(CRASHES, counter("")), diagnosis: "n0-1" },
  ...FAILURES.map(([program, diagnosis]) => ({
    text: scenarioWith("nodes 1\nend 6s", program),
    diagnosis,
  })),
];

test.each(RUNS)("run %# with the diagnosis $diagnosis", async ({ text, diagnosis }) => {
  const command = spawnSync(COMMAND, ["run", "--json", "-"], { input: text, encoding: "utf8" });
  expect(command).toMatchObject({ status: diagnosis === "" ? 0 : 1 });

  const run = await Run.from(text);
  run.seek(END_US);
  const { digest, verdicts, violation } = run;
  run.free();
  expect(violation?.statement ?? "").toContain(diagnosis);
  const report = JSON.parse(command.stdout);
  expect(report).toMatchObject({
    digest,
    verdicts: verdicts.map(({ plain, status, detail }) => ({ plain, status, detail })),
  });
  const story: { kind: string; statement?: string }[] = report.story;
  expect(story.find(({ kind }) => kind === "violation")?.statement).toBe(violation?.statement);
});
