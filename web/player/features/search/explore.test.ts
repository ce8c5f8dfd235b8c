import { expect, test, vi } from "vitest";
import type { Answer, Request } from "./explore-job.js";
import type { ExplorationDeps } from "./explore.js";

vi.mock("../../../engine/engine.js", () => ({ Refused: class extends Error {} }));
vi.mock("../../../engine/builds.js", () => ({ withEnd: (text: string) => text }));
vi.mock("./worker-pool.js", () => ({
  startWorkerPool: () =>
    Promise.resolve([
      {
        sliceMs: 100,
        // Seed 3 violates a check, and shrinking never finishes.
        ask: ({ kind }: Request): Promise<Answer> =>
          kind === "search"
            ? Promise.resolve({ seed: 3 })
            : kind === "begin"
              ? Promise.resolve({ check: "One leader per term" })
              : new Promise(() => undefined),
        dismiss: () => undefined,
      },
    ]),
}));

const { Exploration } = await import("./explore.js");

/** The words and the handlers of a template. */
function parts(template: unknown): unknown[] {
  if (Array.isArray(template)) return template.flatMap(parts);
  if (typeof template !== "object" || template === null || !("values" in template))
    return [template];
  return parts(template.values);
}

test("stopping the search while it shrinks a scenario still reports the violation", async () => {
  const deps: ExplorationDeps = Object.create({
    run: { session: { text: "protocol raft\n", lengthToAnswer: () => 0 } },
    shell: { requestUpdate: () => undefined },
  });
  const exploration = new Exploration(deps);
  const shown = () => parts(exploration.template());
  const search = shown().findLast((part) => typeof part === "function");
  if (typeof search === "function") Reflect.apply(search, null, []);
  await vi.waitFor(() => expect(shown()).toContain("Seed 3 violates “One leader per term”."));
  exploration.stop();
  expect(shown()).not.toContainEqual(expect.stringContaining("0 violations"));
  expect(shown()).toContain("Seed 3 violates “One leader per term”.");
});
