// A program that compares the names of checks can still find a renamed check by its former name.
import { expect, test } from "vitest";
import { entriesOf } from "../../scripts/released-api/scenarios.mjs";
import { Run } from "../../web/package/run.js";

test("a verdict has a former name only if its check was renamed", async () => {
  const { verdicts } = await Run.from("protocol raft\nend 1s\n");
  const named = (name: string) => verdicts.find(({ plain }) => plain === name);
  expect(named("Committed entries survive")?.former_name).toBe("Committed stays committed");
  expect(named("One leader per term")).toBeDefined();
  expect(named("One leader per term")).not.toHaveProperty("former_name");
});

test("a violation has the former name of its check", async () => {
  const released = entriesOf("2084938").find(({ name }) => name === "figure-8");
  const run = await Run.from(released?.copy ?? "");
  expect(run.advance()).toBe("violated");
  expect(run.violation).toMatchObject({
    check: "Committed entries survive",
    former_name: "Committed stays committed",
  });
});
