// Plays every scenario of the protocols in WebAssembly. The digests are pinned in the scenario files,
// where the native command checks them too. It also draws a few of their figures.
import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadBuild } from "../../scripts/lib/builds.mjs";
import { CATALOGUE, loadEngine, PINNED_DIGESTS } from "../../scripts/lib/engine.mjs";
import { PROTOCOLS } from "../../scripts/lib/protocols.mjs";
import type { CheckView } from "../../web/engine/interface.js";
import { protocolIn } from "../../web/shared/scenario-source.js";

const Engine = await loadEngine();
type Run = InstanceType<typeof Engine>;

/** What `advance` returns at a violation. */
const VIOLATED = 1;

/** The scenarios that show a bug being caught, a check failing or a paper's example. */
const IN_TESTS = globSync("*/**/tests/**/*.hb", { cwd: PROTOCOLS })
  .map((path) => path.replaceAll("\\", "/"))
  .map((name) => ({ name, text: readFileSync(`${PROTOCOLS}/${name}`, "utf8") }));

const checksOf = (engine: Run): CheckView[] => engine.checks();

function playToEnd(engine: Run): void {
  const until = engine.length();
  do {
    const before = [engine.time(), engine.events()];
    engine.seek(until);
    // A cursor that is stuck must fail the test, not hang it.
    if (engine.time() < until) expect([engine.time(), engine.events()]).not.toEqual(before);
  } while (engine.time() < until);
}

/** An expected violation is met when it happens, and every other expectation by the end. */
function playAndJudge(engine: Run): void {
  if (engine.advance(engine.end() ?? 0) === VIOLATED) {
    const met = checksOf(engine).filter(({ status }) => status === "holds");
    expect(met.filter(({ plain }) => plain.startsWith("expect violated"))).not.toEqual([]);
  }
  playToEnd(engine);
  const fails = ({ formal, status, expected }: CheckView): boolean =>
    formal === "" ? status !== "holds" && engine.ended() : status === "violated" && !expected;
  expect(checksOf(engine).filter(fails)).toEqual([]);
}

/** The player shows captions of one instant in turn, but an image or a film can only show the last. */
function hiddenCaptions(engine: Run): unknown[] {
  const { spoken }: { spoken: { time: number; line: number }[] } = engine.beats();
  const seen = spoken.filter(({ time }, index) => time !== spoken[index + 1]?.time);
  const shown = new Set(seen.map(({ line }) => line));
  return spoken.filter(({ line }) => !shown.has(line));
}

test("every scenario of the catalogue has a native digest and keywords", () => {
  expect(CATALOGUE.length).toBeGreaterThan(500);
  expect(IN_TESTS.length).toBeGreaterThan(300);
  expect([...PINNED_DIGESTS.keys()]).toEqual(CATALOGUE.map(({ name }) => name));
  expect(CATALOGUE.filter(({ keywords }) => !keywords).map(({ name }) => name)).toEqual([]);
});

test.each(CATALOGUE)("$name", ({ name, text }) => {
  const engine = new Engine(text);
  playAndJudge(engine);
  expect(engine.digest()).toBe(PINNED_DIGESTS.get(name));
  expect(hiddenCaptions(engine)).toEqual([]);
  engine.free();
});

test.each(IN_TESTS)("$name", ({ text }) => {
  const engine = new Engine(text);
  playAndJudge(engine);
  expect(engine.digest()).toMatch(/^# digest: (\w+)/m.exec(text)?.[1] ?? /^\w{16}$/);
  engine.free();
});

test("the full engine gives the small engine's scenarios their digests too", async () => {
  const { Engine: full } = await loadBuild("full_engine");
  const { Engine: small } = await loadBuild("happens_before");
  const protocols: string[] = small.own_protocols();
  expect(protocols).toEqual(["raft", "rpc"]);
  for (const { name, text } of CATALOGUE.filter((it) => protocols.includes(protocolIn(it.text)))) {
    const engine = new full(text);
    playToEnd(engine);
    expect(engine.digest(), name).toBe(PINNED_DIGESTS.get(name));
    engine.free();
  }
});

test.each([
  ["leader-dies", ["n1", "leader", "Logs", "committed"]],
  ["town", ["susceptible", "infective"]],
  ["bank-transfer", ["versions", "x", "y"]],
  ["chord-lookup", ["identifier", "owner"]],
])("the figure of %s has its labels", (name, labels) => {
  const engine = new Engine(CATALOGUE.find((it) => it.name === name)?.text ?? "");
  playToEnd(engine);
  const svg = engine.still_for("light", 0, 1000, 640);
  const shown = [...svg.matchAll(/<text[^>]*>([^<]+)/g)].map(([, text]) => text);
  expect(shown).toEqual(expect.arrayContaining(labels));
  engine.free();
});
