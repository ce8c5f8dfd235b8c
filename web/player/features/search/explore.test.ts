import { expect, test, vi } from "vitest";
import type { Answer } from "./explore-job.js";
import type { ExplorationDeps } from "./explore.js";

/** What the worker answers, in order. After these it stays silent. */
const answers = vi.hoisted((): Answer[] => []);

vi.mock("../../../engine/engine.js", () => ({ Refused: class extends Error {} }));
vi.mock("../../../engine/builds.js", () => ({ withEnd: (text: string) => text }));
vi.mock("./worker-pool.js", () => ({
  startWorkerPool: () =>
    Promise.resolve([
      {
        sliceMs: 100,
        ask: () =>
          new Promise<Answer>((resolve) => {
            const next = answers.shift();
            if (next) resolve(next);
          }),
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

/** Presses the button that starts a search. */
function startSearch() {
  const deps: ExplorationDeps = Object.create({
    run: { session: { text: "protocol raft\n", lengthToAnswer: () => 0 } },
    shell: { requestUpdate: () => undefined },
  });
  const exploration = new Exploration(deps);
  const shown = () => parts(exploration.template());
  const search = shown().findLast((part) => typeof part === "function");
  if (typeof search === "function") Reflect.apply(search, null, []);
  return { exploration, shown };
}

test("stopping the search while it shrinks a scenario still reports the violation", async () => {
  // Shrinking never finishes.
  answers.push({ seed: 3 }, { check: "One leader per term" });
  const { exploration, shown } = startSearch();
  await vi.waitFor(() => expect(shown()).toContain("Seed 3 violates “One leader per term”."));
  exploration.stop();
  expect(shown()).not.toContainEqual(expect.stringContaining("0 violations"));
  expect(shown()).toContain("Seed 3 violates “One leader per term”.");
});

test.each([
  [{ unknownSeeds: 1 }, /^The result is unknown after 1 seed/],
  [{ notJudged: ["never n1 state leader"], skipsLines: true }, /^The result is unknown/],
  [{ notJudged: ["Reads are linearizable", "Crash the leader."] }, /^1 seed, 0 violations/],
])("a search that leaves %j open has the result %s", async (open, result) => {
  answers.push({ open: { notJudged: [], skipsLines: false, unknownSeeds: 0, ...open } });
  const { exploration, shown } = startSearch();
  await vi.waitFor(() => expect(shown()[0]).toMatch(result));
  exploration.stop();
  expect(shown()[0]).toMatch(result);
});

test("a search that is stopped before its first seed has an unknown result", () => {
  const { exploration, shown } = startSearch();
  exploration.stop();
  expect(shown()[0]).toBe("The result is unknown after 0 seeds.");
});
