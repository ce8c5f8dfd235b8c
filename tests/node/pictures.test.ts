// The command and the wasm module draw byte-identical pictures. This is checked for the catalogue's
// scenarios at three times, as a stage and as a space-time diagram.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { CATALOGUE, loadEngine, SCENARIO_PATHS } from "../../scripts/lib/engine.mjs";
import { sample } from "../sample.js";
import { COMMAND } from "./command.js";

const Engine = await loadEngine();
const FOLDER = mkdtempSync(join(tmpdir(), "happens-before-"));
afterAll(() => rmSync(FOLDER, { recursive: true }));

/** An early, a middle and a late time. */
const INSTANTS = { "430ms": 430_000, "1100ms": 1_100_000, "2700ms": 2_700_000 };

describe.each(["stage", "spacetime"])("%s", (view) => {
  const scenarios = sample(CATALOGUE);
  const files = scenarios.map(({ name }) => SCENARIO_PATHS[name] ?? name);
  const at = Object.keys(INSTANTS).flatMap((word) => ["--at", word]);
  const output = join(FOLDER, view);
  mkdirSync(output);
  execFileSync(COMMAND, ["render", "--view", view, ...at, "--output", output, ...files]);

  test.each(scenarios)("$name", ({ name, text }) => {
    const engine = new Engine(text);
    for (const [word, time] of Object.entries(INSTANTS)) {
      engine.seek(time);
      const native = readFileSync(join(output, `${name}-${word}.svg`), "utf8");
      expect(engine.still(view, "auto", 0) === native, `${name} at ${word}`).toBe(true);
    }
    engine.free();
  });
});
