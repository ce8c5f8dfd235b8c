// Fuzzes the reader of progress files, and the proofs in them.
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { BadFile, progressText, readProgressFile } from "../../web/site/course/progress-file.js";
import { proofOf, scenarioOf } from "../../web/site/course/proof.js";
import { fileUnreadable } from "../../web/texts/pages.js";
import { fileWith } from "../course-parts.js";
import { below, fuzz, mutator, pick } from "./fuzzing.js";

const SCENARIO = readFileSync("tests/stored/scenario-1/basic.hb", "utf8");
const VALUES = String.raw`null true -1 1e999 "" [] {} [[]] ["+"] {"patch":[]} "__proto__" "\ud800"
  "+275760-09-13T00:00:00.001Z"`.split(/\s+/);
const mutate = mutator([
  ...VALUES,
  ...'"\\,:{}[]#|“”😀 \n\r\0\uFEFF'.split(""),
  "\n| a();",
  "say ",
]);

const read = (content: BlobPart) => readProgressFile(new File([content], "fuzz.json"));

/** Checks that a file survives a round trip, and returns its text. */
async function checkRoundTrip(): Promise<string> {
  const progress = fileWith({
    name: "Zoë",
    exported: "2026-01-02T03:04:05.678Z",
    predictions: new Map([[mutate("paxos"), mutate("X")]]),
    tasks: new Map([[mutate("a/b/c"), proofOf(SCENARIO, mutate(SCENARIO), below(2) === 0)]]),
    reached: new Set([mutate("a/b")]),
    reviews: new Map([[mutate("paxos"), { during: mutate("flp"), atMs: 5, wasRight: true }]]),
    places: new Map([[mutate("Week:flp"), { step: mutate("a/b"), isAtEnd: true, atMs: 5 }]]),
    versions: new Map([[`code.${mutate("a/b")}`, [{ text: mutate("a();\n\tb();"), savedMs: 5 }]]]),
    designs: new Map([
      [mutate("id"), { name: mutate("Shop"), text: mutate(SCENARIO), savedMs: 5 }],
    ]),
  });
  const text = progressText(progress);
  expect(await read(text), text).toEqual(progress);
  return text;
}

/** Any file is refused with a known cause, or can be replayed and exported again. */
async function checkDamaged(text: string): Promise<void> {
  const bytes = Buffer.from(text, below(8) === 0 ? "utf16le" : "utf8");
  const progress = await read(bytes).catch((error: unknown) => {
    expect(error, text).toBeInstanceOf(BadFile);
    // The reader gives this cause for any exception that it did not expect.
    expect(String(error), text).not.toContain(fileUnreadable);
  });
  if (!progress) return;
  for (const proof of progress.tasks.values())
    if (proof) expect(scenarioOf(SCENARIO, proof), text).toMatch(/\n$/);
  expect(await read(progressText(progress)), text).toEqual(progress);
}

/** The same JSON with one value replaced. */
function withOtherValue(text: string): string {
  let countdown = below(48);
  return JSON.stringify(JSON.parse(text), (_, value: unknown) =>
    countdown-- === 0 ? JSON.parse(pick(VALUES)) : value,
  );
}

fuzz("progress files", async () => {
  const text = await checkRoundTrip();
  await checkDamaged(mutate(text));
  await checkDamaged(withOtherValue(text));
});
