import { expect, test } from "vitest";
import { createSandbox, TestNode } from "./sandbox-node.js";

const MIB = 2 ** 20;
/** Lower limits keep the tests quick. The limits on stack and memory are the real ones. */
const sandbox = await createSandbox({
  workPerStep: 3_000_000,
  linesPerStep: 50,
  lineBytesPerStep: MIB / 16,
  logsPerStep: 60,
  logBytesPerStep: MIB / 32,
  writesPerStep: 70,
  diskRecords: 100,
  diskBytes: MIB / 16,
  timers: 80,
});

const WORK = "more than 3,000,000 units of work in one step";
const STACK = "ran out of stack";
const forever = (code: string): string => `for (;;) try { ${code} } catch {}`;

test.each([
  [forever("for (;;) Math.abs(1);"), WORK],
  ["const f = (n) => (n ? f(n - 1) + f(n - 1) : 1); f(100);", WORK],
  [forever('/(a+)+$/.test("a".repeat(50) + "b");'), WORK],
  [forever("Array.prototype.reverse.call({ length: 2 ** 50 });"), WORK],
  [forever('"a".repeat(1e5).indexOf("a".repeat(5e4) + "b");'), WORK],
  [forever("new Float64Array(1e6).sort();"), WORK],
  [`const bytes = new Uint8Array(1e7); ${forever("bytes.copyWithin(1, 0);")}`, WORK],
  [forever('"ab".repeat(2 ** 28);'), "needs more than 64 MiB of memory"],
  ["function f() { try { f(); } catch { f(); } } f();", STACK],
  [forever("({ get a() { return this.a; } }).a;"), STACK],
  [forever('JSON.parse("[".repeat(1e4));'), STACK],
  ["const a = { toJSON: () => JSON.stringify(a) }; JSON.stringify(a);", STACK],
  [forever('eval("(".repeat(1e4));'), STACK],
  ["const a = []; a[0] = a; a.flat(Infinity);", STACK],
  [forever("console.log(1);"), "more than 50 lines to standard output"],
  [forever('process.stdout.write("x".repeat(1e4));'), "MiB to standard output"],
  [forever("console.error(1);"), "more than 60 lines to its log"],
  [forever('console.error("x".repeat(1e4));'), "MiB to its log"],
  [forever("disk.append(1);"), "more than 70 records in one step"],
  [forever('disk.append("x".repeat(1e4));'), "disk is full"],
  [forever("setTimeout(() => {}, 5);"), "more than 80 timers"],
  [forever("show({ [Math.random()]: 1 });"), "more than 32 fields"],
  [forever("process.exit(1);"), "process.exit(1)"],
])("%s ends the node in the same way each time", (code, message) => {
  const { last } = new TestNode(sandbox, `// The first line.\n${code}\n// The last line.`);
  expect(last.error).toEqual({ message: expect.stringContaining(message), line: 2 });
  expect(new TestNode(sandbox, `// The first line.\n${code}\n// The last line.`).last).toEqual(
    last,
  );
});

test.each([
  "const again = () => { Promise.resolve().then(again, again); }; again();",
  "(async () => { for (;;) try { await 1; } catch {} })();",
])("the promise chain %s ends the node in the same way each time", (source) => {
  const { last } = new TestNode(sandbox, source);
  expect(last.error?.message).toContain(WORK);
  expect(new TestNode(sandbox, source).last).toEqual(last);
});

test("the real limit on work ends an endless loop", async () => {
  const { last } = new TestNode(await createSandbox(), "for (;;);");
  expect(last.error?.message).toContain("50,000,000 units of work");
});

test("each step gets the full amount of work and stack", () => {
  const node = new TestNode(
    sandbox,
    `const down = (n) => n && down(n - 1) + 1;
     setInterval(() => { for (let i = 0; i < 100; i++) down(400); }, 1);`,
  );
  const steps = Array.from({ length: 20 }, () => node.timer());
  expect(steps.filter((step) => step.error)).toEqual([]);
  expect(steps.reduce((sum, step) => sum + step.work, 0)).toBeGreaterThan(6_000_000);
});

test.each([
  ["setInterval(() => {}, 0);", 1000],
  ["const again = () => setImmediate(again); again();", 1000],
  ["setInterval(() => setTimeout(() => {}), 1);", 3000],
])("%s runs %i timers", (source, expected) => {
  const node = new TestNode(sandbox, source);
  let steps = 0;
  for (; steps < 3000 && !node.last.error; steps += 1) node.timer();
  expect(steps).toBe(expected);
  expect(/without a delay/.test(node.last.error?.message ?? "")).toBe(expected < 3000);
});

test("records from before a restart count towards the disk's size", () => {
  const disk = Array.from({ length: 100 }, () => "1");
  expect(new TestNode(sandbox, "disk.read();", { disk }).last.error).toBeUndefined();
  expect(new TestNode(sandbox, "disk.append(1);", { disk }).last.error?.message).toContain("full");
});

test("nodes share a memory limit, and one that ends gives its memory back", async () => {
  const small = await createSandbox({ totalMemoryBytes: 16 * MIB });
  const source = "globalThis.kept = new Uint8Array(9e6);";
  const first = new TestNode(small, source);
  expect(first.last.error).toBeUndefined();
  expect(new TestNode(small, source).last.error?.message).toBe(
    "All nodes together need more than 16 MiB of memory.",
  );
  first.drop();
  expect(new TestNode(small, `${source} null.x;`).last.error?.message).toContain("TypeError");
  expect(new TestNode(small, source).last.error).toBeUndefined();
});
