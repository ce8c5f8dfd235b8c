// Uses both of the package's entry points under plain Node.
import assert from "node:assert/strict";
import * as beside from "happens-before";
import * as inline from "happens-before/inline";

const TEXT = `protocol raft
nodes 3
seed 7
client c1 every 100ms put x
end 2s
expect linearizable
`;

const digests = [];
for (const { Run, ScenarioError, HappensBefore } of [beside, inline]) {
  assert.equal(typeof HappensBefore, "function");
  const run = await Run.from(TEXT);
  assert.equal(run.advance(600_000), "reached");
  const before = run.digest;
  assert.ok(run.step());
  assert.notEqual(run.digest, before);
  assert.ok(run.stepBack());
  assert.equal(run.digest, before);
  const { text, line } = run.act("crash leader");
  assert.equal(run.text.split("\n")[line - 1], text);
  assert.equal(run.advance(), "ended");
  assert.ok(run.ended);
  const events = [...run.events()];
  assert.ok(events.some(({ kind, node }) => kind === "fault" && node !== undefined));
  assert.ok(events.every(({ id, cause }) => cause === undefined || cause < id));
  assert.match(run.inspect("n1")?.term ?? "", /\d/);
  for (const view of ["stage", "spacetime"]) assert.match(run.svg(view), /^<svg /);
  assert.ok(run.verdicts.every(({ state }) => state === "holds"));
  digests.push(run.digest);
  assert.throws(() => run.seek("900ms"), /900ms is not a time/);
  assert.throws(() => run.inspect(1), /node must be a string/);
  assert.throws(() => run.svg("history"), /one of stage, spacetime/);
  await assert.rejects(Run.from(5), TypeError);
  assert.equal(run.measurements, undefined);
  const loaded = await Run.from("protocol balancer\nset rate 20\nset arrivals even\nclient c1");
  loaded.advance(2_000_000);
  assert.equal(loaded.measurements?.last.load, 20);
  assert.deepEqual(loaded.measurements?.series.load?.at(-1), [2_000_000, 20]);
  loaded.free();
  run.free();
  run.free();
  assert.throws(() => run.step(), /free\(\) was called/);
  await assert.rejects(Run.from("protocol raft\nnodes many\n"), (error) => {
    assert.ok(error instanceof ScenarioError);
    assert.deepEqual([error.line, error.column], [2, 7]);
    return true;
  });
}
assert.equal(digests[0], digests[1]);
