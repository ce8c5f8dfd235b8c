// The everyday jobs of the npm package under Node, in CPU time, once its engine has been loaded.
import assert from "node:assert/strict";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import MarkdownIt from "markdown-it";
import { remark } from "remark";
import { ROOT } from "../../lib/stages.mjs";
import { design, diagram, longRun, page, shortRun, slider } from "./inputs.mjs";

/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {import("./inputs.mjs").Input} Input */

/** @param {string} name */
const entry = (name) => import(pathToFileURL(join(ROOT, "package/dist", name)).href);

/** @param {() => unknown} work It returns a result, which must not be empty. */
async function cpuSeconds(work) {
  const before = process.threadCpuUsage();
  assert.ok(await work());
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1e6;
}

export async function* packageJobs() {
  /** @type {typeof import("../../../web/package/index.js")} */
  const { Run } = await entry("index.js");
  const markdownIt = new MarkdownIt().use((await entry("markdown-it.js")).default);
  const remarkPlugin = (await entry("remark.js")).default;

  /** Plays the input to its end, and then asks something of the run.
   * @param {Input} input @param {(run: Awaited<ReturnType<typeof Run.from>>) => unknown} ask @returns {Job} */
  const played = (input, ask) => (size) =>
    cpuSeconds(async () => {
      const run = await Run.from(input(size));
      while (!run.ended) run.advance();
      const answer = ask(run);
      run.free();
      return answer;
    });
  /** @param {Input} input @returns {Job} */
  const asBlock = (input) => (size) =>
    cpuSeconds(() =>
      markdownIt.render(`~~~happens-before\n${input(size)}~~~`).includes("<happens-before"),
    );

  yield* Object.entries({
    "`Run`: 60 s of Raft under chaos": played(longRun, (run) => run.verdicts.length),
    "`events()` of 6 s of it": played(shortRun, (run) => [...run.events()].length),
    "`svg()` of the same": played(shortRun, (run) => run.svg()),
    "`Run`: a design with 50 requests a second": played(design, (run) => run.measurements),
    "markdown-it: a diagram of 40 arrows": asBlock(diagram),
    "markdown-it: a slider of 10 steps": asBlock(slider),
    "remark: a page with 4 blocks": (/** @type {number} */ size) =>
      cpuSeconds(async () =>
        String(await remark().use(remarkPlugin).process(page(size))).includes("<happens-before"),
      ),
  });
}
