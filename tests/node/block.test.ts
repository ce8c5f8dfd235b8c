// Fenced blocks of documentation, as the plug-ins hand them to the engine.
import { expect, test } from "vitest";
import { loadEngine } from "../../scripts/engine.mjs";
import { optionsOf } from "../../web/package/block.js";
import { guarded } from "../../web/player/guard.js";

test("an option that means nothing is told with what could stand there", async () => {
  const Engine = await loadEngine();
  const block = (options: string) => () =>
    guarded(() => Engine.block("protocol raft\n", options, ""));
  expect(block("at=9")).toThrow("at is a time like 900ms or 1.5s");
  expect(block("veiw=stage")).toThrow("there are at, seed, view");
  expect(block("at=900ms")()).toContain("<happens-before");
});

test("options are read in each tool's manner, as the command reads them", () => {
  for (const info of [" at=1s", ",at=1s", "{at=1s}", " {at=1s} ", " at=1s,"])
    expect(optionsOf(`happens-before${info}`), info).toBe("at=1s");
  expect(optionsOf("happens-before-not")).toBeUndefined();
});
