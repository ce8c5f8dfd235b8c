// The stages of the Raft lab: correct programs pass, and wrong ones fail with the right hint. These
// tests run under Node, where a JavaScript node is several times as fast as in the command.
import { beforeAll, describe, expect, test } from "vitest";
import { labTest } from "../../web/engine/builds.js";
import { loadEngine } from "../../web/engine/engine.js";
import { CLASSIC_BUGS, OTHER_BUGS, program, SILENT, STYLES, UNFINISHED } from "./raft-programs.js";

const isLong = process.env["HAPPENS_BEFORE_ALL"] !== undefined;
const STAGES = [1, 2, 3, 4, 5];
const HOUR_MS = 3_600_000;

/** The failures on a stage's first seeds, by default on those that judge it. */
async function* failures(
  stage: number,
  code: string,
  seeds?: number,
): AsyncGenerator<string, void> {
  const lab = labTest(`raft-${stage}`, code);
  try {
    for (let seed = 1; seed <= (seeds ?? lab.seeds()); seed += 1) {
      const failure = lab.play(seed);
      if (failure) yield `seed ${seed}: ${failure.reason}`;
      // The test runner must get to answer its own messages.
      await new Promise((resolve) => setImmediate(resolve));
    }
  } finally {
    lab.free();
  }
}

/** What a learner is told. */
async function verdict(stage: number, code: string, seeds?: number): Promise<string> {
  for await (const failure of failures(stage, code, seeds)) return failure;
  return "passed";
}

beforeAll(() => loadEngine("protocol raft-lab"), HOUR_MS);

describe("correct programs", { timeout: HOUR_MS }, () => {
  test.each(STAGES)("the reference passes stage %i", async (stage) => {
    expect(await verdict(stage, program(), isLong ? 1000 : stage)).toBe("passed");
  });

  test.each(STYLES)("another Raft passes: %s", async (_, edits) => {
    for (const stage of isLong ? STAGES : [5])
      expect(await verdict(stage, program(...edits), isLong ? 50 : 4)).toBe("passed");
  });

  test.each(UNFINISHED)(
    "what stage $stage teaches fails only the next",
    async ({ stage, edits, hint }) => {
      expect(await verdict(stage, program(...edits), isLong ? 100 : 2)).toBe("passed");
      expect(await verdict(stage + 1, program(...edits))).toContain(hint);
    },
  );
});

describe.each([
  { how: "with reports", reports: [] },
  { how: "without reports", reports: SILENT },
])("wrong programs $how", { timeout: HOUR_MS }, ({ how, reports }) => {
  const others = OTHER_BUGS.filter((bug) => isLong && !(bug.needsReports && reports === SILENT));

  test.each([...CLASSIC_BUGS, ...others])("$name gets its hint", async ({ stage, edits, hint }) => {
    expect(await verdict(stage, program(edits, reports))).toContain(hint);
  });

  test.runIf(isLong).each(CLASSIC_BUGS)(
    "$name is caught in other Rafts",
    async ({ stage, edits, hint }) => {
      for (const [, style] of STYLES)
        expect(await verdict(stage, program(...style, edits, reports))).toContain(hint);
    },
  );

  test.runIf(isLong).each(CLASSIC_BUGS)(
    "$name has a good catch rate",
    async ({ name, stage, edits, hint }) => {
      const found: string[] = [];
      for await (const failure of failures(stage, program(edits, reports), 50)) found.push(failure);
      const hinted = found.filter((failure) => failure.includes(hint)).length;
      console.log(
        `${name}, ${how}: ${found.length} of 50 seeds fail, ${hinted} with the right hint`,
      );
      expect(hinted).toBeGreaterThanOrEqual(10);
    },
  );
});
