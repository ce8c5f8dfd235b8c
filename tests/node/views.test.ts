// Everything that the page reads from a run can be converted to JavaScript, for every scenario. The
// conversion would throw on an integer that JavaScript cannot represent exactly.
import { expect, test } from "vitest";
import { CATALOGUE, loadEngine } from "../../scripts/lib/engine.mjs";
import { sample } from "../sample.js";

const Engine = await loadEngine();
const VIEWS = [
  "describe",
  "declaration",
  "lines",
  "checks",
  "beats",
  "actions",
  "flags",
  "counts",
  "goals",
  "cuts",
  "why_not",
  "operations",
  "network_menu",
  "chaos_kinds",
  "key",
  "telling",
] as const;

test.each(sample(CATALOGUE))("$name", ({ text }) => {
  const engine = new Engine(text);
  engine.seek(engine.length());
  for (const view of VIEWS) expect(engine[view](), view).toBeTypeOf("object");
  const [name] = engine.describe().nodes;
  expect(engine.inspect(name)).toMatchObject({ name });
  expect(engine.account(engine.events() - 1)).toBeTypeOf("object");
  expect(JSON.stringify(engine.picture("wide"))).not.toMatch(/NaN|\binf\b/);
  engine.free();
});

test("a new seed is within its bounds, and not always the same", () => {
  const seeds = new Set(Array.from({ length: 200 }, () => Engine.random_seed(3)));
  expect([...seeds].toSorted((a, b) => a - b)).toEqual([1, 2, 3]);
});
