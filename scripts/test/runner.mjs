// Runs parts of the tests, each after the stages that it needs, and prints a table of the results.
import { beside, explain, ROOT } from "../lib/stages.mjs";
import { slowestTests, table, WANTS_SLOWEST } from "./report.mjs";

/** @typedef {import("../lib/stages.mjs").Stage} Stage */
/** @typedef {import("./report.mjs").Row} Row */
/** @typedef {import("./report.mjs").Timing} Timing */
/**
 * `compile` comes before `run`, and each is timed. A check that runs many tests returns their times.
 * @typedef {object} Check
 * @property {string} name
 * @property {boolean} [isQuick] Whether a plain `npm test` runs it.
 * @property {() => void | Promise<void>} [compile]
 * @property {(() => void | Timing[] | Promise<void | Timing[]>) | undefined} [run]
 */
/**
 * `needs` are run once for all parts. A part that `runsBeside` has a process of its own, which works
 * while the following parts do; a part that `waits` begins when those have ended.
 * @typedef {{ name: string, needs: Stage[], checks: Check[], runsBeside?: boolean, waits?: boolean }} Part
 */

/** Set in the process of a part that runs beside the others. It has the names of that part's checks. */
const IS_CHILD = "HAPPENS_BEFORE_TEST_PART";

/** @param {string} part @param {string} name @param {Row["result"]} result @returns {Row} */
const untimed = (part, name, result) => ({ part, name, result, tests: [] });

/** @param {string} part @param {Check} check @returns {Promise<Row>} */
async function attempt(part, { name, compile, run }) {
  console.log(`\n== ${part}: ${name}`);
  const row = untimed(part, name, "passed");
  /** @template T @param {"compilingSeconds" | "runningSeconds"} column @param {() => T} work */
  const timed = async (column, work) => {
    const began = performance.now();
    try {
      return await work();
    } finally {
      row[column] = (performance.now() - began) / 1000;
    }
  };
  try {
    if (compile) await timed("compilingSeconds", compile);
    if (run) row.tests = (await timed("runningSeconds", run)) ?? [];
    return row;
  } catch (error) {
    console.error(explain(error));
    return { ...row, result: "FAILED", why: explain(error) ?? "" };
  }
}

/** Starts a part in a process of its own. The result waits for its rows.
 * @param {Part} part @returns {() => Promise<Row[]>} */
function startBeside({ name, checks }) {
  console.log(`\n== ${name}: begins beside the next parts, and reports when they have ended`);
  const all = process.argv.includes("--all") ? ["--all"] : [];
  const wanted = JSON.stringify(checks.map((check) => check.name));
  const finish = beside(["scripts/test.mjs", name, ...all], { [IS_CHILD]: wanted });
  return async () => {
    console.log(`\n== ${name}: waiting for its end`);
    /** @type {Row[] | undefined} */
    const rows = await finish();
    const why = "Its process ended without a result.";
    return rows ?? [{ ...untimed(name, "all checks", "FAILED"), why }];
  };
}

/** Runs the parts, and returns a row for each stage. A part is not run if a stage that it needs failed.
 * @param {Part[]} parts @returns {Promise<Row[]>} */
export async function resultsOf(parts) {
  /** @type {Map<Stage, Row>} */
  const prepared = new Map();
  /** @type {Row[]} */
  const rows = [];
  /** @type {(() => Promise<Row[]>)[]} */
  const running = [];
  const join = async () => {
    for (const finish of running.splice(0)) rows.push(...(await finish()));
  };
  /** @param {Stage[]} needs */
  const prepare = async (needs) => {
    for (const stage of needs) {
      const { name, run: compile } = stage;
      const row = prepared.get(stage) ?? (await attempt("set-up", { name, compile }));
      prepared.set(stage, row);
      if (row.result !== "passed") return false;
    }
    return true;
  };
  for (const part of parts) {
    if (part.waits) await join();
    if (!(await prepare(part.needs))) {
      for (const { name } of part.checks) rows.push(untimed(part.name, name, "not run"));
    } else if (part.runsBeside && parts.length > 1) running.push(startBeside(part));
    else for (const check of part.checks) rows.push(await attempt(part.name, check));
  }
  await join();
  return [...prepared.values(), ...rows];
}

/** Runs the checks that the parent process has named, and sends it their rows.
 * @param {Part[]} parts @param {string[]} names */
async function runForParent(parts, names) {
  const rows = await resultsOf(
    parts.map((part) => ({ ...part, checks: part.checks.filter((it) => names.includes(it.name)) })),
  );
  const own = rows.filter((row) => row.part !== "set-up" || row.result !== "passed");
  process.send?.(own, () => process.exit());
}

/** Runs the parts and prints the table. The process fails unless everything passed.
 * @param {Part[]} parts @param {string} [footer] What to print below the table. */
export async function runParts(parts, footer) {
  process.chdir(ROOT);
  const wanted = process.env[IS_CHILD];
  delete process.env[IS_CHILD];
  if (wanted !== undefined) {
    await runForParent(parts, JSON.parse(wanted));
    return;
  }
  const began = performance.now();
  const rows = await resultsOf(parts);
  if (process.env[WANTS_SLOWEST] !== undefined) console.log(`\n${slowestTests(rows)}`);
  console.log(`\n${table(rows, (performance.now() - began) / 1000)}`);
  if (footer !== undefined) console.log(`\n${footer}`);
  // Once more at the end, where a log that was cut still has it.
  for (const { name, why } of rows) if (why !== undefined) console.error(`FAILED: ${name}: ${why}`);
  if (rows.some(({ result }) => result !== "passed")) process.exit(1);
}
