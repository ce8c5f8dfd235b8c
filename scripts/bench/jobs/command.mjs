// The everyday jobs of the command, in CPU time.
import { cpSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildCommand, COMMAND } from "../../build/command.mjs";
import { ROOT } from "../../lib/stages.mjs";
import { design, diagram, history, longRun, page, shortRun, slider } from "./inputs.mjs";
import { timed } from "./job.mjs";

/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {import("./inputs.mjs").Input} Input */

const PROGRAM = join(ROOT, "docs/course/15-own-node/nodes/3b-flooding.js");
const PROGRESS = join(ROOT, "tests/stored/progress-2/everything.json");
/** The exit codes of a verdict: a design may well miss its goals. */
const ANY_VERDICT = [0, 1, 2];

/** @param {string} [given] A command to time instead of the one that an install builds. */
export async function* commandJobs(given) {
  if (given === undefined) await buildCommand("quick");
  using folder = mkdtempDisposableSync(join(tmpdir(), "happens-before-jobs-"));
  /** @param {string} line @param {number[]} [statuses] */
  const call = (line, statuses = [0]) =>
    timed([given ?? COMMAND, ...line.split(" ")], { cwd: folder.path, statuses });
  /** Runs the command with the input in the file that is its last word.
   * @param {string} line @param {Input} input @param {number[]} [statuses] @returns {Job} */
  const on = (line, input, statuses) => (size) => {
    writeFileSync(join(folder.path, line.split(" ").at(-1) ?? ""), input(size));
    return call(line, statuses).seconds;
  };
  /** @param {string} form @returns {Input} */
  const exported = (form) => (size) => {
    writeFileSync(join(folder.path, "source.hb"), shortRun(size));
    return call(`export --as ${form} source.hb`).stdout;
  };
  /** @param {string} line @param {number} count @returns {Job} */
  const withSeeds = (line, count) => (size) => call(`${line} --seeds 0..${count * size}`).seconds;
  /** @type {Job} */
  const grade = (size) => {
    mkdirSync(join(folder.path, `class-${size}`), { recursive: true });
    for (let learner = 0; learner < size; learner += 1)
      cpSync(PROGRESS, join(folder.path, `class-${size}/${learner}.json`));
    return call(`grade class-${size} --playground ${join(ROOT, "dist")}`).seconds;
  };
  /** @type {Job} */
  const maelstrom = (size) =>
    call(`maelstrom test -w broadcast --rate 10 --time-limit ${5 * size} --bin ${PROGRAM}`).seconds;

  yield* Object.entries({
    "`run`: 60 s of Raft under chaos": on("run a.hb", longRun),
    "`export --as json`: 6 s of it": on("export --as json a.hb", shortRun),
    "`export --as shiviz`: the same": on("export --as shiviz a.hb", shortRun),
    "`render` its stage": on("render -o - a.hb", shortRun),
    "`render --view sequence`": on("render --view sequence -o - a.hb", shortRun),
    "`render` its recording": on("render -o - a.jsonl", exported("json")),
    "`causal` on its log": on("causal a.log", exported("shiviz")),
    "`compare` three protocols on it": on("compare a.hb", shortRun, ANY_VERDICT),
    "`sweep raft`: 20 seeds": withSeeds("sweep raft", 20),
    "`models raft`: 2 seeds": (/** @type {number} */ size) =>
      call(`models raft --seeds 0..${2 * size}`, ANY_VERDICT).seconds,
    "`explore`: 20,000 states": (/** @type {number} */ size) =>
      on(
        `explore --campaigns 3 --crashes 1 --states ${20_000 * size} a.hb`,
        () => "protocol raft\nnodes 3",
        ANY_VERDICT,
      )(size),
    "`check`: 10,000 operations": on("check a.edn", history),
    "`render` a diagram of 40 arrows": on("render -o - a.mmd", diagram),
    "`test` a slider of 10 steps": on("test a.hb", slider),
    "`test` a page with 4 blocks": on("test a.md", page),
    "`embed --markdown` that page": on("embed --markdown a.md", page),
    "`run` a design with 50 requests a second": on("run a.hb", design, ANY_VERDICT),
    "`design why`": on("design why a.hb", design, ANY_VERDICT),
    "`design failures`": on("design failures a.hb", design, ANY_VERDICT),
    "`design capacity`": on("design capacity a.hb", design, ANY_VERDICT),
    "`maelstrom test`: 5 s of a JavaScript broadcast": maelstrom,
    "`grade` one learner": grade,
  });
}
