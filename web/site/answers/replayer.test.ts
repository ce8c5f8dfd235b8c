import { afterEach, expect, test, vi } from "vitest";
import { Replayer } from "./replayer.js";
import type { Request } from "./respond.js";

const { workers } = vi.hoisted(() => ({ workers: [] as { isDismissed: boolean }[] }));
const REPLAYED = { assessments: [], changes: [] };

vi.mock("./replay-worker.ts?worker&url", () => ({ default: "worker.js" }));
vi.mock("../../engine/engine.js", () => ({ buildFor: () => "full_engine", loadBuild: () => ({}) }));
vi.mock("../../engine/worker-client.js", () => ({
  firstWorker: () => {
    const worker = {
      isDismissed: false,
      ask: ({ answer }: Request) =>
        new Promise((resolve) => {
          if (answer?.scenario !== "endless") resolve({ replayed: REPLAYED });
        }),
      dismiss: () => void (worker.isDismissed = true),
    };
    workers.push(worker);
    return [worker];
  },
}));

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test("an endless replay is stopped, and the next one gets a new worker", async () => {
  vi.useFakeTimers();
  vi.stubGlobal("window", globalThis);
  const replayer = new Replayer();
  const replay = (scenario: string) => replayer.replay({ scenario, source: "", goals: [] });
  expect(await replay("short")).toEqual(REPLAYED);
  const endless = replay("endless");
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await endless).toEqual({ problem: expect.stringContaining("stopped after 60 seconds") });
  expect(await replay("short")).toEqual(REPLAYED);
  expect(workers.map(({ isDismissed }) => isDismissed)).toEqual([true, false]);
});
