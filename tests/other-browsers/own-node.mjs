// JavaScript nodes have the same digest as under Node, also when they reach a limit.
import assert from "node:assert/strict";
import { END_US, PORTABLE_RUNS, scenarioWith, underNode } from "../own-node.mjs";
import { runTests, SITE } from "./open.mjs";

/** Frames differ in size between browsers. The sandbox's own count must end each kind of recursion
 * before the browser's stack does. */
const RECURSIONS = [
  "const f = (n) => { console.error(n); [n + 1].map(f); }; f(0);",
  "const f = (n) => { console.error(n); try { f(n + 1); } catch { f(n + 1); } }; f(0);",
  'console.error("data"); JSON.parse("[".repeat(1e6));',
  'console.error("code"); eval("(".repeat(1e5));',
].map((program) => ({ text: scenarioWith("nodes 1\nend 6s", program), diagnosis: "out of stack" }));

await runTests({
  async sandbox(visitor) {
    await visitor.open(SITE);
    for (const { text, diagnosis } of [...RECURSIONS, ...PORTABLE_RUNS]) {
      const { digest, statement } = await underNode(text);
      assert.ok(statement.includes(diagnosis), `Under Node: ${statement}`);
      await visitor.expectDigest(diagnosis || "a correct node", { text, timeUs: END_US, digest });
    }
  },
});
