// What a run of the tests prints at its end: the table of results, and the slowest tests.

/** How long one test took. @typedef {{ name: string, seconds: number }} Timing */
/**
 * The result of a check, or of a stage of the set-up.
 * @typedef {object} Row
 * @property {string} part
 * @property {string} name
 * @property {"passed" | "FAILED" | "not run"} result
 * @property {number} [compilingSeconds]
 * @property {number} [runningSeconds]
 * @property {Timing[]} tests
 * @property {string} [why] Why it failed.
 */

/** `--slowest` sets this variable, so that the process of a part sees it too. */
export const WANTS_SLOWEST = "HAPPENS_BEFORE_SLOWEST";
const SLOWEST_COUNT = 10;

/** @param {number} seconds */
const clock = (seconds) =>
  `${Math.floor(Math.round(seconds) / 60)}:${String(Math.round(seconds) % 60).padStart(2, "0")}`;

/** The sum of these times, or nothing if none was taken. @param {(number | undefined)[]} times */
function total(times) {
  const taken = times.filter((seconds) => seconds !== undefined);
  return taken.length === 0 ? "" : clock(taken.reduce((sum, seconds) => sum + seconds));
}

/** Each part's name and rows. @param {Row[]} rows @returns {[string, Row[]][]} */
const byPart = (rows) =>
  [...new Set(rows.map(({ part }) => part))].map((part) => [
    part,
    rows.filter((row) => row.part === part),
  ]);

/** A line for each part, and below it one for each of its checks.
 * @param {Row[]} rows @param {number} elapsedSeconds */
export function table(rows, elapsedSeconds) {
  const width = Math.max(...rows.flatMap(({ part, name }) => [part.length, name.length + 2]));
  /** @param {string} name @param {string} result @param {...string} times */
  const columns = (name, result, ...times) =>
    [name.padEnd(width), result.padEnd(7), ...times.map((time) => time.padStart(9))]
      .join("  ")
      .trimEnd();
  /** @param {string} name @param {Row[]} own */
  const line = (name, own) =>
    columns(
      name,
      ["FAILED", "not run"].find((it) => own.some((row) => row.result === it)) ?? "passed",
      total(own.map((row) => row.compilingSeconds)),
      total(own.map((row) => row.runningSeconds)),
    );
  return [
    columns("", "", "compiling", "running"),
    ...byPart(rows).flatMap(([part, own]) => [
      line(part, own),
      ...own.map((row) => line(`  ${row.name}`, [row])),
    ]),
    line("all", rows),
    "",
    `The run took ${clock(elapsedSeconds)}. Parts that ran side by side add up to more.`,
  ].join("\n");
}

/** A check without tests of its own counts as one test, and one that did not pass has no times.
 * @param {Row} row @returns {Timing[]} */
function testsOf({ name, result, runningSeconds: seconds, tests }) {
  if (result !== "passed" || seconds === undefined) return [];
  return tests.length > 0 ? tests : [{ name, seconds }];
}

/** The slowest tests of each part. @param {Row[]} rows */
export function slowestTests(rows) {
  const lists = byPart(rows).flatMap(([part, own]) => {
    const tests = own.flatMap(testsOf).toSorted((a, b) => b.seconds - a.seconds);
    if (tests.length === 0) return [];
    const lines = tests
      .slice(0, SLOWEST_COUNT)
      .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${name}`);
    return [`The slowest tests of ${part}:`, ...lines].join("\n");
  });
  return lists.join("\n\n");
}
