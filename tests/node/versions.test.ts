// The keeper of typed text.
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openBrowser } from "../course-parts.js";

const SLOT = "code.lesson/Step";
const STARTER = "const node = require('./node');\nnode.main();";
const MINE = `${STARTER}\nconst seen = new Set();\nconst relay = (value) => seen.add(value);`;
const SOLUTION = `${STARTER}\nnode.on('broadcast', gossip);\nfunction gossip() { return everyone; }`;

beforeEach(() => void vi.useFakeTimers({ now: 6e9, toFake: ["Date"] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function editor(stored?: Map<string, string>) {
  const browser = await openBrowser(stored);
  return { ...browser, texts: () => browser.versionsOf(SLOT).map(({ text }) => text) };
}

test("typing leaves a version only before a large deletion, and every ten minutes", async () => {
  const { keep, texts } = await editor();
  for (let end = 1; end <= MINE.length; end += 1)
    keep(SLOT, MINE.slice(0, end), MINE.slice(0, end - 1));
  expect(texts()).toEqual([MINE]);
  keep(SLOT, "", MINE);
  keep(SLOT, "x", "");
  vi.advanceTimersByTime(600_000);
  keep(SLOT, "xy", "x");
  keep(SLOT, "z", "xy");
  expect(texts()).toEqual(["z", "xy", "x", MINE]);
});

test("however often given code is edited, the user's own program stays", async () => {
  const { keep, texts } = await editor();
  keep(SLOT, MINE, STARTER);
  for (let round = 0; round < 50; round += 1)
    for (const given of [SOLUTION, STARTER]) keep(SLOT, `// ${round}\n${given}`, given);
  expect(texts()).toHaveLength(10);
  expect(texts()).toContain(MINE);
});

test("restoring a version keeps the one that it replaces", async () => {
  const { keep, texts } = await editor();
  keep(SLOT, MINE);
  keep(SLOT, `${MINE};`);
  keep(SLOT, MINE, `${MINE};`);
  expect(texts()).toEqual([MINE, `${MINE};`]);
});

test("both programs of an earlier release become versions", async () => {
  const { keep, texts, stored, slotsOf } = await editor(
    new Map([
      [`happens-before.${SLOT}`, "a();"],
      [`happens-before.replaced.${SLOT}`, "longer();"],
    ]),
  );
  expect([slotsOf("code."), texts()]).toEqual([[SLOT], ["a();", "longer();"]]);
  keep(SLOT, "a();;", "a();");
  expect(texts()).toEqual(["a();;", "a();", "longer();"]);
  expect([...stored.keys()]).toEqual([`happens-before.versions.${SLOT}`]);
});

test("a design takes its versions along when it is renamed or deleted, and brings them back", async () => {
  const { savedDesigns, versionsOf, slotsOf, keep } = await editor();
  const [old, renamed] = [`scenario "Old"\n${MINE}`, 'scenario "Shop"\npart b'];
  const design = savedDesigns.save("Shop", renamed, savedDesigns.save("Old", old));
  expect(slotsOf("scenario.")).toEqual(["scenario.Shop"]);
  const deleted = savedDesigns.remove(design);
  expect(slotsOf("scenario.")).toEqual([]);
  savedDesigns.restore(deleted);
  expect(versionsOf("scenario.Shop")).toMatchObject([{ text: renamed }, { text: old }]);
  expect(savedDesigns.hasLaterDraft(design)).toBe(false);
  keep("scenario.Shop", `${renamed} servise`, renamed);
  expect(savedDesigns.hasLaterDraft(design)).toBe(true);
});
