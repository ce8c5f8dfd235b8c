// Measures the steps of the Raft lab's failures on mutants. The truth is known by other means: the
// first event in which a mutant's run differs from that of the correct Raft.
import { expect, test } from "vitest";
import { labTest } from "../../web/engine/builds.js";
import { Engine, loadEngine } from "../../web/engine/engine.js";
import { mutantsOf } from "../lab/mutate.mjs";
import { isLong } from "../sample.js";
import { RAFTS } from "./raft-programs.js";

const SAMPLE = 3;

function failing(code: string): string | undefined {
  for (const stage of [4, 5]) {
    const lab = labTest(`raft-${stage}`, code);
    const failure = lab.play("1") ?? lab.play("2");
    lab.free();
    // A stuck cluster and an exception have no step at which they go wrong.
    if (failure)
      return /No node served|messages to n\d within|stopped:/.test(failure.reason)
        ? undefined
        : failure.scenario;
  }
  return undefined;
}

test.runIf(isLong)("the steps show where a mutant goes wrong", { timeout: 3_600_000 }, async () => {
  await loadEngine("protocol raft-lab");
  const counts = { unsafe: 0, numbered: 0, shown: 0 };
  for (const [index, { name, code }] of mutantsOf(RAFTS.reference).entries()) {
    const scenario = index % SAMPLE === 0 ? failing(code) : undefined;
    await new Promise((resolve) => setImmediate(resolve));
    if (scenario === undefined) continue;
    const wrong = new Engine(scenario);
    const right = new Engine(Engine.with_program(scenario, RAFTS.reference));
    wrong.advance(wrong.end() ?? 0);
    right.seek(wrong.time());
    const transcript = wrong.transcript();
    const { rows } = transcript.draw(900, "", false, Number.NaN, new Uint32Array());
    const parting = wrong.parting(right)?.time ?? wrong.time();
    const isShown = rows.some((row) => !row.opens && !row.is_violation && row.time_us === parting);
    if (!isShown)
      console.log(`${name}: it parts at ${parting} µs, and fails at ${wrong.time()} µs`);
    counts.unsafe += 1;
    counts.numbered += Number(rows.some((row) => row.step !== undefined));
    counts.shown += Number(isShown);
    for (const it of [transcript, wrong, right]) it.free();
  }
  expect(counts).toMatchSnapshot();
});
