// The stages of the Raft lab: correct programs pass, and wrong ones fail with the right hint. These
// tests run under Node, where a JavaScript node is several times as fast as in the command.
import { beforeAll, describe, expect, test } from "vitest";
import { loadEngine } from "../../web/engine/engine.js";
import {
  CLASSIC_BUGS,
  firstFailure,
  GUIDE_BUGS,
  OTHER_BUGS,
  program,
  QUIRKS,
  RAFTS,
  rulesIn,
  seedsUpTo,
  SEEN_ONLY_IN_REPORTS,
  SILENT,
  STYLES,
  UNFINISHED,
} from "./raft-programs.js";

const isLong = process.env["HAPPENS_BEFORE_ALL"] !== undefined;
const HOUR_MS = 3_600_000;

const hinted = async (stage: number, code: string) =>
  rulesIn((await firstFailure(stage, code)) ?? "");

beforeAll(() => loadEngine("protocol raft-lab"), HOUR_MS);

// lab-course.test.ts plays the reference on the seeds that judge each stage.
describe("correct programs", { timeout: HOUR_MS }, () => {
  test.runIf(isLong).each([1, 2, 3, 4, 5])(
    "the reference passes more seeds of stage %i",
    async (stage) => {
      expect(
        await firstFailure(
          stage,
          program(),
          seedsUpTo(200).map((seed) => 40 + seed),
        ),
      ).toBeUndefined();
    },
  );

  test.each<[string, string]>([
    ["in the style of etcd", RAFTS.ticks],
    ["with RPCs and leases", RAFTS.rpc],
    ...[...STYLES, ...QUIRKS].map(([name, edits]): [string, string] => [name, program(...edits)]),
  ])("another Raft passes: %s", async (_, code) => {
    for (const stage of isLong ? [2, 3, 4, 5] : [5])
      expect(await firstFailure(stage, code, isLong ? undefined : [1, 4, 6])).toBeUndefined();
  });

  test.each(UNFINISHED)(
    "what stage $stage teaches fails only the next",
    async ({ stage, edits, lacks }) => {
      expect(
        await firstFailure(stage, program(...edits), seedsUpTo(isLong ? 100 : 2)),
      ).toBeUndefined();
      expect(lacks).toContain((await hinted(stage + 1, program(...edits)))[0]);
    },
  );
});

describe("wrong programs", { timeout: HOUR_MS }, () => {
  const bugs = isLong ? [...CLASSIC_BUGS, ...GUIDE_BUGS, ...OTHER_BUGS] : CLASSIC_BUGS;

  test.each(bugs)("$name has its rule explained", async ({ stage, edits, rule }) => {
    expect((await hinted(stage, program(edits))).slice(0, 2)).toContain(rule);
  });

  test.each(bugs.filter(({ name }) => !SEEN_ONLY_IN_REPORTS.includes(name)))(
    "$name has its rule named without reports",
    async ({ stage, edits, rule }) => {
      expect(await hinted(stage, program(edits, SILENT))).toContain(rule);
    },
  );

  test.runIf(isLong).each(CLASSIC_BUGS)(
    "$name is caught in other Rafts",
    async ({ stage, edits, rule }) => {
      // Before stage 4, a delayed vote also delays the pre-votes queued after it.
      for (const [name, style] of STYLES)
        expect
          .soft(await hinted(Math.max(stage, 4), program(...style, edits)), name)
          .toContain(rule);
    },
  );
});
