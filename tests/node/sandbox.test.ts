import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import library from "../../sandbox/src/javascript/guest/node.cjs?raw";
import { createSandbox, TestNode } from "./sandbox-node.js";

const sandbox = await createSandbox();
const boot = (source: string, options = {}): TestNode => new TestNode(sandbox, source, options);

describe("the environment of a node", () => {
  test("has standard input, standard output and a log", () => {
    const node = boot(`
      require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
        process.stdout.write("got ");
        console.log(line);
        console.error("%d items", 2, { set: new Set(["a"]), list: [1n, null] });
      });`);
    expect(node.step({ line: "é😀" })).toMatchObject({
      lines: ["got é😀"],
      logs: ['2 items { set: Set(1) { "a" }, list: [ 1n, null ] }'],
    });
  });

  test("reads the node's clocks, in UTC", () => {
    const node = boot(`(async () => {
      for await (const _ of require("node:readline").createInterface({}))
        console.log(new Date().toISOString(), new Date().getHours(), performance.now());
    })()`);
    const { lines } = node.step({ line: "", monotonicUs: 2500, wallUs: 7_200_000_000 });
    expect(lines).toEqual(["1970-01-01T02:00:00.000Z 2 2.5"]);
  });

  test("runs one timer in a step, by deadline and then by order of creation", () => {
    const node = boot(`
      const interval = setInterval(() => console.log("tick"), 10);
      setTimeout(() => clearInterval(interval), 25);
      setTimeout(console.log, 10, "second");
      clearTimeout(setTimeout(() => console.log("never"), 5));`);
    expect(node.step({ timer: true, monotonicUs: 9999 }).lines).toEqual([]);
    const steps = [1, 2, 3, 4].map(() => [node.last.nextTimerUs, ...node.timer().lines]);
    expect(steps).toEqual([[10_000, "tick"], [10_000, "second"], [20_000, "tick"], [25_000]]);
    expect(node.last.nextTimerUs).toBeUndefined();
  });

  test("resolves a sync only when its records are on the disk", () => {
    const source = `console.log(disk.read()); disk.append({ term: 2 }); disk.append(3);
      disk.sync().then(() => console.log("durable"));`;
    const node = boot(source, { disk: ['{"term":1}'] });
    expect(node.last).toMatchObject({ lines: ["[ { term: 1 } ]"], writes: ['{"term":2}', "3"] });
    expect(node.step({ synced: 1 }).lines).toEqual([]);
    expect(node.step({ synced: 2 }).lines).toEqual(["durable"]);
  });

  test("reports the shown fields when they change", () => {
    const node = boot(`let last = 0; show({ role: "leader" }); show(() => ({ last }));
      process.stdin.on("data", (text) => (last = Number(text)));`);
    expect(node.step({ line: "0" }).show).toBeUndefined();
    expect(node.step({ line: "7" }).show?.flat()).toEqual(["role", "leader", "last", "7"]);
  });

  test("clones values with their cycles", () => {
    const node = boot(`const a = { map: new Map([[1, [2]]]) }; a.self = a;
      const b = structuredClone(a); a.map.get(1).push(3); console.log(b, b.self === b);`);
    expect(node.last.lines).toEqual(["{ map: Map(1) { 1 => [ 2 ] }, self: [Circular] } true"]);
  });

  test("has no access to the outside world", () => {
    const node = boot(`const global = Function("return this")();
      console.log(["fetch", "document", "WebAssembly", "host"].filter((name) => name in global));
      import("node:fs").catch(() => console.log("no import"));`);
    expect(node.last.lines).toEqual(["[]", "no import"]);
  });

  test("prefers the program's own files to the library", () => {
    const node = boot('console.log(require("./node").own);\n// file: node.js\nexports.own = 1;');
    expect(node.last.lines).toEqual(["1"]);
  });
});

test.each([
  ["#!/usr/bin/env node\nlet a = ;", 2, "Uncaught SyntaxError"],
  ["function f() {\n  null.x;\n}\nf();", 2, "Uncaught TypeError"],
  ["(async () => {\n  await 1;\n  throw new Error('no');\n})();", 3, "rejection: Error: no"],
  ["\nPromise.reject({ code: 4 });", 2, "rejection: { code: 4 }"],
  ["\nprocess.exit(3);", 2, "process.exit(3)"],
  ["\nrequire('fs');", 2, 'Cannot find module "fs"'],
  ["require('./b');\n// file: b.js\n\nnull.x;", 4, "Uncaught TypeError"],
  ["throw { get a() { for (;;); } };", undefined, "cannot be printed"],
])("%j ends the node at line %s", (source, line, message) => {
  const node = boot(source);
  expect(node.last.error?.message).toContain(message);
  expect(node.last.error?.line).toBe(line);
  expect(node.step({ line: "" }).error?.message).toBe("The node has already ended.");
});

test("a rejection may get its handler later in the same step", () => {
  const node = boot("const p = Promise.reject(1); queueMicrotask(() => p.catch(console.log));");
  expect(node.last).toMatchObject({ lines: ["1"] });
  expect(node.last.error).toBeUndefined();
});

test("the output depends on the seed and not on other instances", () => {
  const source = "console.log(Math.random(), crypto.randomUUID(), globalThis.mark, [].mark);";
  const first = boot(source).last;
  boot("globalThis.mark = Array.prototype.mark = Math.random(); JSON.stringify = null;");
  expect(boot(source).last).toEqual(first);
  expect(first.lines[0]).toMatch(/^0\.\d+ [\da-f-]{36} undefined undefined$/);
  expect(boot(source, { seed: "0000000000000002" }).last.lines).not.toEqual(first.lines);
});

test("a step with bad input reports an error", () => {
  expect(sandbox.step(sandbox.create(), "{")).toContain("could not run the step");
  expect(sandbox.step(sandbox.create(), '{"line":""}')).toContain("must boot exactly once");
});

const INIT = { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0", "n1"] };
const lineFrom = (src: string, body: object): string => JSON.stringify({ src, dest: "n0", body });

function start(code: string): TestNode {
  const node = boot(`const node = require("./node"); node.main();\n${code}`);
  expect(deliver(node, "c0", INIT)).toEqual([{ type: "init_ok", in_reply_to: 1 }]);
  return node;
}

const bodies = (lines: string[]): unknown[] => lines.map((line) => JSON.parse(line).body);

function deliver(node: TestNode, src: string, body: object): unknown[] {
  return bodies(node.step({ line: lineFrom(src, body) }).lines);
}

describe("the node library", () => {
  const ADD = `node.on("add", async (request) => {
    const old = await node.linKv.read("sum", 0);
    if (!(await node.linKv.cas("sum", old, old + 1, { create: true })))
      throw new node.RPCError(node.errors.txnConflict, "lost the race");
    node.reply(request, { type: "add_ok" });
  });`;

  test("talks to a key-value service, and turns a thrown code into a reply", () => {
    const node = start(ADD);
    expect(deliver(node, "c0", { type: "add", msg_id: 2 })).toEqual([
      { type: "read", key: "sum", msg_id: 1 },
    ]);
    expect(deliver(node, "lin-kv", { type: "error", code: 20, in_reply_to: 1 })).toEqual([
      { type: "cas", key: "sum", from: 0, to: 1, create_if_not_exists: true, msg_id: 2 },
    ]);
    expect(deliver(node, "lin-kv", { type: "error", code: 22, in_reply_to: 2 })).toEqual([
      { type: "error", code: 30, text: "lost the race", in_reply_to: 2 },
    ]);
    expect(node.last.nextTimerUs).toBeUndefined();
  });

  test("names the line of a request whose timeout nobody handles", () => {
    const node = start('node.on("go", () => {\n node.rpc("n1", { type: "ping" }); });');
    deliver(node, "c0", { type: "go" });
    expect(node.timer().error).toEqual({
      line: 3,
      message: expect.stringContaining('"ping" to n1 failed with code 0: no reply within 1000 ms'),
    });
  });

  test("retries until it gets a reply", () => {
    const node = start('node.on("go", () => node.retryRPC("n1", { type: "a" }, { timeout: 5 }));');
    deliver(node, "c0", { type: "go" });
    expect(bodies(node.timer().lines)).toEqual([{ type: "a", msg_id: 2 }]);
    deliver(node, "n1", { type: "a_ok", in_reply_to: 2 });
    expect(node.last).toEqual({ lines: [], logs: [], writes: [], work: expect.any(Number) });
  });

  test.each(["", "async"])("lets a bug in a %j handler end the node", (kind) => {
    const node = start(`node.on("go", ${kind} () => {\n null.x; });`);
    deliver(node, "c0", { type: "go", msg_id: 2 });
    expect(node.last.error?.line).toBe(3);
  });

  test("runs unchanged under Node", () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "node-library-"));
    const source = `const node = require("./node"); node.main(); node.show({ a: node.disk.read() });
      node.on("who", (request) => node.reply(request, { type: "who_ok", peers: node.peers() }));`;
    const lines = [INIT, { type: "who", msg_id: 2 }, { type: "other", msg_id: 3 }].map((body) =>
      lineFrom("c0", body),
    );
    writeFileSync(join(folder.path, "node.js"), library);
    writeFileSync(join(folder.path, "main.js"), source);
    const options = { cwd: folder.path, input: `${lines.join("\n")}\n`, stdio: "pipe" } as const;
    const printed = String(execFileSync(process.execPath, ["main.js"], options)).trim();
    const node = boot(source);
    expect(printed.split("\n")).toEqual(lines.flatMap((line) => node.step({ line }).lines));
    expect(bodies(printed.split("\n"))).toMatchObject([{}, { peers: ["n1"] }, { code: 10 }]);
  });
});
