import { expect, test, vi } from "vitest";

const state = vi.hoisted(() => ({ begun: 0 }));

vi.mock("./engine.js", () => ({ loadEngine: () => Promise.resolve() }));
vi.mock("./explore-worker.ts?worker&url", () => ({ default: "" }));
vi.mock("./worker-hand.js", () => {
  const hand = { ask: () => Promise.resolve({}), dismiss: () => undefined };
  return {
    firstWorker: () => Promise.resolve([hand, () => undefined]),
    begun: () => {
      state.begun += 1;
      return state.begun === 1 ? Promise.reject(new Error("late")) : Promise.resolve(hand);
    },
  };
});

test("where one worker does not begin the others search", async () => {
  vi.stubGlobal("navigator", { hardwareConcurrency: 5 });
  const { hire } = await import("./explore-crew.js");
  expect(await hire("protocol raft\n")).toHaveLength(3);
  vi.unstubAllGlobals();
});
