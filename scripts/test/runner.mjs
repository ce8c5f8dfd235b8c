// Runs parts of the tests, each after the stages that it needs, and prints a table of the results.
import { beside, explain, Failure, ROOT } from "../lib/stages.mjs";

/** @typedef {import("../lib/stages.mjs").Stage} Stage */
/**
 * `needs` are run once for all parts. A part that `runsBeside` has a process of its own, which works
 * while the following parts do; a part that `waits` begins when those have ended.
 * @typedef {{ name: string, needs: Stage[], checks: Stage[], runsBeside?: boolean, waits?: boolean }} Part
 */
/** @typedef {{ part: string, name: string, result: "passed" | "FAILED" | "not run", seconds: number, why?: string }} Row */

/** Set in the process of a part that runs beside the others. */
const IS_CHILD = "HAPPENS_BEFORE_TEST_PART";

/** @param {Stage} check @param {string} word */
const matches = (check, word) => check.name.toLowerCase().includes(word.toLowerCase());

/** The parts with these names. Any other word chooses the checks whose name contains it, or else the
 * stages of the set-up. @param {Part[]} parts @param {string[]} words @returns {Part[]} */
export function choose(parts, words) {
  if (words.length === 0) return parts;
  const names = parts.map(({ name }) => name);
  const others = words.filter((word) => !names.includes(word));
  const checks = parts.flatMap((part) => part.checks);
  const needs = parts.flatMap((part) => part.needs);
  const stages = others.flatMap((word) => {
    const found = [checks, needs].map((some) => some.filter((stage) => matches(stage, word)));
    const first = found.find((some) => some.length > 0);
    if (first) return first;
    throw new Failure(
      `No part or check is called “${word}”. The parts are: ${names.join(", ")}. ` +
        "--list shows their checks, and npm run test:all has more.",
    );
  });
  /** @param {Part} part @returns {Part[]} */
  const narrowed = (part) => {
    const own = part.checks.filter((check) => stages.includes(check));
    if (own.length > 0) return [{ ...part, checks: own, runsBeside: false }];
    const last = part.needs.findLastIndex((stage) => stages.includes(stage));
    return last < 0 ? [] : [{ name: part.name, needs: part.needs.slice(0, last + 1), checks: [] }];
  };
  return parts.flatMap((part) => (words.includes(part.name) ? [part] : narrowed(part)));
}

/** @param {string} part @param {Stage} stage @returns {Promise<Row>} */
async function attempt(part, { name, run }) {
  console.log(`\n== ${part}: ${name}`);
  const began = performance.now();
  const seconds = () => (performance.now() - began) / 1000;
  try {
    await run();
    return { part, name, result: "passed", seconds: seconds() };
  } catch (error) {
    console.error(explain(error));
    return { part, name, result: "FAILED", seconds: seconds(), why: explain(error) ?? "" };
  }
}

/** Starts a part in a process of its own. The result waits for its rows.
 * @param {Part} part @returns {() => Promise<Row[]>} */
function startBeside({ name }) {
  console.log(`\n== ${name}: begins beside the next parts, and reports when they have ended`);
  const all = process.argv.includes("--all") ? ["--all"] : [];
  const finish = beside(["scripts/test.mjs", name, ...all], { [IS_CHILD]: "1" });
  return async () => {
    console.log(`\n== ${name}: waiting for its end`);
    /** @type {Row[] | undefined} */
    const rows = await finish();
    const why = "Its process ended without a result.";
    return rows ?? [{ part: name, name: "all checks", result: "FAILED", seconds: 0, why }];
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
      const row = prepared.get(stage) ?? (await attempt("set-up", stage));
      prepared.set(stage, row);
      if (row.result !== "passed") return false;
    }
    return true;
  };
  for (const part of parts) {
    if (part.waits) await join();
    if (!(await prepare(part.needs))) {
      for (const { name } of part.checks)
        rows.push({ part: part.name, name, result: "not run", seconds: 0 });
    } else if (part.runsBeside && parts.length > 1) running.push(startBeside(part));
    else for (const check of part.checks) rows.push(await attempt(part.name, check));
  }
  await join();
  return [...prepared.values(), ...rows];
}

/** @param {number} seconds */
const clock = (seconds) =>
  `${Math.floor(Math.round(seconds) / 60)}:${String(Math.round(seconds) % 60).padStart(2, "0")}`;

/** A line for each part, and below it one for each of its stages.
 * @param {Row[]} rows @param {number} seconds */
export function table(rows, seconds) {
  const width = Math.max(
    ...rows.map(({ name }) => name.length + 2),
    ...rows.map(({ part }) => part.length),
  );
  /** @param {string} name @param {Row[]} own @param {number} [time] */
  const line = (name, own, time = own.reduce((sum, row) => sum + row.seconds, 0)) => {
    const result =
      ["FAILED", "not run"].find((it) => own.some((row) => row.result === it)) ?? "passed";
    return `${name.padEnd(width)}  ${result.padEnd(7)}  ${clock(time).padStart(6)}`;
  };
  const lines = [...new Set(rows.map(({ part }) => part))].flatMap((part) => {
    const own = rows.filter((row) => row.part === part);
    return [line(part, own), ...own.map((row) => line(`  ${row.name}`, [row]))];
  });
  return [...lines, line("all", rows, seconds)].join("\n");
}

/** Runs the parts and prints the table. The process fails unless everything passed.
 * @param {Part[]} parts */
export async function runParts(parts) {
  process.chdir(ROOT);
  const isChild = process.env[IS_CHILD] !== undefined;
  delete process.env[IS_CHILD];
  const began = performance.now();
  const rows = await resultsOf(parts);
  if (isChild) {
    const own = rows.filter((row) => row.part !== "set-up" || row.result !== "passed");
    process.send?.(own, () => process.exit());
    return;
  }
  console.log(`\n${table(rows, (performance.now() - began) / 1000)}`);
  // Once more at the end, where a log that was cut still has it.
  for (const { name, why } of rows) if (why !== undefined) console.error(`FAILED: ${name}: ${why}`);
  if (rows.some(({ result }) => result !== "passed")) process.exit(1);
}
