import { beforeEach, expect, test, vi } from "vitest";

/** Counts the mock workers that were started and terminated. */
const state = vi.hoisted(() => ({
  started: 0,
  gone: 0,
  /** Callbacks that let the pending workers finish starting. */
  begin: [] as (() => void)[],
}));

vi.mock("./module.js", () => ({ checker: {}, init: () => Promise.resolve(), wasmUrl: "" }));
vi.mock("../engine/wasm-module.js", () => ({ compileModule: () => Promise.resolve() }));
vi.mock("./worker.ts?worker&url", () => ({ default: "" }));
vi.mock("../engine/worker-client.js", () => ({
  paced: (count: number) => count,
  firstWorker: async () => {
    state.started += 1;
    await new Promise<void>((resolve) => state.begin.push(resolve));
    const worker = {
      ask: ({ kind }: { kind: string }) =>
        // A `look` request is never answered, to simulate a busy worker.
        kind === "look" ? new Promise(() => undefined) : Promise.resolve({}),
      dismiss: () => void (state.gone += 1),
    };
    return [worker, () => undefined];
  },
}));

const { Check } = await import("./check.js");
const FILE = new File([""], "history.edn");

beforeEach(() => {
  Object.assign(state, { started: 0, gone: 0, begin: [] });
});

async function begun(): Promise<void> {
  await vi.waitFor(() => expect(state.begin.length).toBeGreaterThan(0));
  for (const begin of state.begin.splice(0)) begin();
}

test("two files opened at once share one worker", async () => {
  const check = new Check();
  const both = Promise.all([check.open(FILE, {}), check.open(FILE, {})]);
  await begun();
  await both;
  expect(state.started).toBe(1);
  check.dismiss();
  await vi.waitFor(() => expect(state.gone).toBe(1));
});

test("a worker that starts after the check was dismissed is terminated", async () => {
  const check = new Check();
  const opened = check.open(FILE, {});
  check.dismiss();
  await begun();
  await expect(opened).rejects.toThrow("cancelled");
  expect(state.gone).toBe(1);
});

test("a pending request to a dismissed worker does not block later ones", async () => {
  const check = new Check();
  const first = check.open(FILE, {});
  await begun();
  await first;
  void check.look(0);
  check.dismiss();
  const second = check.open(FILE, {});
  await begun();
  await expect(second).resolves.toBeUndefined();
});
