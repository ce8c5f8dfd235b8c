import { expect, test } from "vitest";
import { CATALOGUE } from "../../scripts/engine.mjs";
import { raftTexts, TAG_RUNS, tagTexts } from "../../scripts/raft-texts.mjs";
import { BEYOND, RAFT } from "../../web/widget/raft.js";

test("each text goes to the engine that is made for it", () => {
  const [ordinary, others] = [tagTexts(0, 2000), raftTexts(0, 2000)];
  expect([...ordinary, ...others].filter((text) => !RAFT.test(text))).toEqual([]);
  expect(ordinary.filter((text) => BEYOND.test(text))).toEqual([]);
  // Some of these say nothing beyond, by chance.
  expect(others.filter((text) => !BEYOND.test(text)).length).toBeLessThan(20);
});

test("so do the stories that the small engine has rehearsed", () => {
  const small = CATALOGUE.filter(({ text }) => RAFT.test(text) && !BEYOND.test(text));
  expect(small.map(({ name }) => name)).toEqual(expect.arrayContaining(TAG_RUNS));
});
