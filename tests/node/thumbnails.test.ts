// The gallery's thumbnails: one for each scenario, at an automatically chosen time.
import { expect, test } from "vitest";
import { CATALOGUE, loadEngine } from "../../scripts/lib/engine.mjs";
import { figureInstant, thumbnails } from "../../scripts/build/thumbnails.mjs";
import { sample } from "../sample.js";

const Engine = await loadEngine();

const textOf = (name: string): string => CATALOGUE.find((entry) => entry.name === name)?.text ?? "";

test("a run with a violation is shown at the violation", async () => {
  const engine = new Engine(textOf("forgotten-vote"));
  const instant = engine.seek_telling();
  expect(engine.violation()).toMatchObject({ time: instant });
  const [still] = await thumbnails(CATALOGUE.filter(({ name }) => name === "forgotten-vote"));
  expect(still?.svg).toContain("hb-accused");
});

test("any other run is shown at its middle caption", () => {
  const engine = new Engine(textOf("leader-dies"));
  const instant = engine.seek_telling();
  engine.seek(engine.length());
  const spoken: { time: number }[] = engine.beats().spoken;
  const before = spoken.filter(({ time }) => time < instant).length;
  const after = spoken.filter(({ time }) => time > instant).length;
  expect(Math.abs(before - after)).toBeLessThanOrEqual(1);
});

test("a figure is shown at its violation, or else at its last caption", () => {
  const violated = new Engine(textOf("poison-message"));
  expect(figureInstant(violated)).toBe(violated.violation().time);
  const passing = new Engine(textOf("paxos-round"));
  expect(figureInstant(passing)).toBe(passing.beats().spoken.at(-1).time);
});

test("a still shows the lead figure with its text, not much smaller than on the page", async () => {
  const [still] = await thumbnails(CATALOGUE.filter(({ name }) => name === "poison-message"));
  const svg = still?.svg ?? "";
  for (const text of ["Broker", "Dead-letter queue", "m1"]) expect(svg).toContain(`>${text}<`);
  expect(svg).not.toMatch(/text\{[^}]*display:none/);
  const [, width, height] = (/viewBox="\d+ \d+ (\d+) (\d+)"/.exec(svg) ?? []).map(Number);
  expect(width).toBeLessThanOrEqual(600);
  expect(height).toBeLessThanOrEqual(450);
});

test("every run has a still, and no still sets its own theme", async () => {
  const scenarios = sample(CATALOGUE);
  const all = await thumbnails(scenarios);
  expect(all.map(({ name }) => name)).toEqual(scenarios.map(({ name }) => name));
  for (const { svg } of all) {
    expect(svg).toMatch(/^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg" [^>]*><style>/);
    expect(svg).not.toContain("data-theme");
    const width = Number(/viewBox="\S+ \S+ (\S+) /.exec(svg)?.[1]);
    expect(width).toBeLessThanOrEqual(540);
    expect(svg).not.toContain("How it happened");
  }
});
