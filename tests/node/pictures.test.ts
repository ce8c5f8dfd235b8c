// The command and the wasm module draw byte-identical pictures. This is checked for the catalogue's
// scenarios at three times, as a stage and as a space-time diagram.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, sep } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { CATALOGUE, loadEngine, SCENARIO_PATHS } from "../../scripts/lib/engine.mjs";
import { sample } from "../sample.js";
import { COMMAND } from "./command.js";

const Engine = await loadEngine();
const FOLDER = mkdtempSync(join(tmpdir(), "happens-before-"));
afterAll(() => rmSync(FOLDER, { recursive: true }));

/** An early, a middle and a late time. */
const INSTANTS = { "430ms": 430_000, "1100ms": 1_100_000, "2700ms": 2_700_000 };

/** Whether a scenario lasts until this time. The command refuses to draw a later one. */
function lasts(text: string, time: number) {
  const engine = new Engine(text);
  const end = engine.end() ?? Infinity;
  engine.free();
  return time <= end;
}

describe.each(["stage", "spacetime"])("%s", (view) => {
  const scenarios = sample(CATALOGUE);
  const output = join(FOLDER, view);
  for (const [word, time] of Object.entries(INSTANTS)) {
    const lasting = scenarios.filter(({ text }) => lasts(text, time));
    const files = lasting.map(({ name }) => SCENARIO_PATHS[name] ?? name);
    const flags = ["--view", view, "--at", word, "--output", join(output, word, sep)];
    if (files.length > 0) execFileSync(COMMAND, ["render", ...flags, ...files]);
  }

  test.each(scenarios)("$name", ({ name, text }) => {
    const engine = new Engine(text);
    for (const [word, time] of Object.entries(INSTANTS)) {
      if (!lasts(text, time)) continue;
      engine.seek(time);
      const native = readFileSync(join(output, word, `${name}.svg`), "utf8");
      expect(engine.still(view, "auto", 0) === native, `${name} at ${word}`).toBe(true);
    }
    engine.free();
  });
});
