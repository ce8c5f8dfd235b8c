// Measures the Raft lab on the mutants of three correct Rafts. tests/lab/README.md explains the files.
import { readFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { loadEngine } from "../../web/engine/engine.js";
import { mutantsOf } from "../lab/mutate.mjs";
import { playsEveryCase, tonights } from "../nightly.mjs";
import { isLong } from "../sample.js";
import { firstFailure, RAFTS, rulesIn, seedsUpTo } from "./raft-programs.js";

const playsAllSeeds = process.env["HAPPENS_BEFORE_MUTANTS"] === "all";
const DAY_MS = 86_400_000;
/** Most mutants fail soonest in this order. */
const STAGES = [1, 5, 4, 2, 3];
/** The plain runs of each stage. The varied ones would take an hour more. */
const SEEDS = [5, 10, 10, 40, 40];

const SURVIVORS = readFileSync("tests/lab/survivors.tsv", "utf8")
  .trimEnd()
  .split(/\r?\n/)
  .slice(1)
  .map((line) => line.split("\t"));

function survivorsOf(raft: string): Map<string | undefined, string | undefined> {
  return new Map(
    SURVIVORS.filter((row) => row[0] === raft).map(([, verdict, name]) => [name, verdict]),
  );
}

async function failureOf(code: string, sample?: number): Promise<string | undefined> {
  for (const stage of sample === undefined ? STAGES : [4, 5]) {
    const failure = await firstFailure(
      stage,
      code,
      sample === undefined ? seedsUpTo(SEEDS[stage - 1] ?? 0) : [1 + (sample % 40)],
    );
    if (failure) return failure;
  }
  return undefined;
}

/** Classifies a failure and, for a safety violation, whether its hint names one of these rules. */
function outcomeOf(failure: string, rules: string[]): string {
  const named = rulesIn(failure);
  if (named.length === 0 || /answered \w+ with “|without a msg_id/.test(failure))
    return "stopped by an error";
  if (/No node served|messages to n\d within/.test(failure)) return "stuck";
  const isRight = named.some((rule) => rules.includes(rule));
  return `unsafe, ${named.length === 1 ? "one rule" : "candidates"}, ${isRight ? "right" : "wrong"}`;
}

beforeAll(() => loadEngine("protocol raft-lab"), DAY_MS);

test.each(Object.entries(RAFTS))(
  "each listed survivor of %s is a mutant, with a reason",
  (raft, code) => {
    const names = mutantsOf(code).map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining([...survivorsOf(raft).keys()]));
    for (const [, verdict, , reason] of SURVIVORS)
      expect(`${verdict}: ${reason}`).toMatch(/^(?:harmless|slower|unsafe): .{9}/);
  },
);

/** Plays tonight's mutants of a Raft, asserts the verdict on each, and counts how they end. */
async function outcomesOf(raft: string, source: string): Promise<Record<string, number>> {
  const rules = JSON.parse(readFileSync(`tests/lab/rafts/${raft}.rules.json`, "utf8"));
  const [survivors, counts] = [survivorsOf(raft), {} as Record<string, number>];
  const mutants = [...mutantsOf(source).entries()];
  for (const [index, { name, place, code }] of playsAllSeeds ? mutants : tonights(mutants)) {
    const verdict = survivors.get(name);
    const failure = await failureOf(code, verdict && !playsAllSeeds ? index : undefined);
    const found = failure && outcomeOf(failure, rules[place]);
    // A slower mutant may stall on some seeds.
    const survives = found === undefined || (verdict === "slower" && found === "stuck");
    expect.soft(survives, `${name}: ${failure}`).toBe(verdict !== undefined);
    const outcome = survives ? `survives, ${verdict}` : found;
    counts[outcome] = (counts[outcome] ?? 0) + 1;
    if (outcome.endsWith("wrong")) console.log(`${name}\n  ${failure}`);
  }
  return counts;
}

const playsEveryMutant = playsEveryCase || playsAllSeeds;

test.runIf(isLong && playsEveryMutant).each(Object.entries(RAFTS))(
  "the lab catches all other mutants of %s",
  { timeout: DAY_MS },
  async (raft, source) => expect(await outcomesOf(raft, source)).toMatchSnapshot(),
);

test.runIf(isLong && !playsEveryMutant).each(Object.entries(RAFTS))(
  "the lab catches tonight's other mutants of %s",
  { timeout: DAY_MS },
  async (raft, source) => expect((await outcomesOf(raft, source))["stuck"]).toBeGreaterThan(0),
);
