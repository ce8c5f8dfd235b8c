// Fuzzes the parser of share links.
import { globSync, readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { expect } from "vitest";
import { BadLink, packFragment, unpackFragment } from "../../web/player/features/export/share.js";
import { below, fuzz, mutator, pick } from "./fuzzing.js";

const LONGEST_TEXT = 400_000;

const SCENARIOS = globSync("tests/stored/**/*.hb")
  .toSorted()
  .map((path) => readFileSync(path, "utf8"));
const STORED = readFileSync("tests/stored/link-1/basic.txt", "utf8").trim().replace(/^.*?#/, "");
const PIECES = String.raw`& = % %00 %ff %26 + # - _ . &t= &p= &n= &d= &v= &w= 1e21 -1 NaN 0x10
  9007199254740993 n1-0-0 n1-1001-0 __proto__ é 😀`
  .split(/\s+/)
  .concat(" ", "\n", "\r", "\0", "\uFEFF");
const mutate = mutator(PIECES);

function linkOf(bytes: Buffer): string {
  return `1=${bytes.toString("base64url")}`;
}

/** Checks that a link survives a round trip, and returns the link. */
async function checkRoundTrip(): Promise<string> {
  const run = {
    text: mutate(pick(SCENARIOS)),
    timeUs: below(2 ** 16) * 2 ** 16 + below(2 ** 16),
    paceUs: below(2) * below(1e6),
    digest: "0123456789abcdef",
    version: mutate("0.1.0"),
    way: "00ff".repeat(below(5)),
    places: new Map([[`n${below(1000)}`, { x: below(1001), y: below(1001) }]]),
  };
  const link = await packFragment(run);
  expect(await unpackFragment(link), link).toEqual(run);
  return link;
}

const inRange = (most: number) => (value: number) =>
  Number.isInteger(value) && value >= 0 && value <= most;

/** Any fragment is refused with a `BadLink`, or gives values that the player can use. */
async function checkDamaged(link: string): Promise<void> {
  const run = await unpackFragment(link).catch((error: unknown) => {
    expect(error, link).toBeInstanceOf(BadLink);
  });
  if (!run) return;
  const coordinates = [...run.places.values()].flatMap(({ x, y }) => [x, y]);
  expect([run.timeUs, run.paceUs].every(inRange(Number.MAX_SAFE_INTEGER)), link).toBe(true);
  expect(coordinates.every(inRange(1000)), link).toBe(true);
  expect(run.text.length, link).toBeLessThanOrEqual(LONGEST_TEXT);
  expect(`${run.digest} ${run.way}`, link).toMatch(/^([0-9a-f]{16})? [0-9a-f]*$/);
}

/** A text just below the limit opens, and one just above it is refused for its length. */
async function checkLimit(): Promise<void> {
  const length = LONGEST_TEXT - 2 + below(5);
  const opened = unpackFragment(linkOf(deflateRawSync("#".repeat(length))));
  if (length > LONGEST_TEXT) await expect(opened).rejects.toThrow(/too long/);
  else expect((await opened).text.length).toBe(length);
}

fuzz("share links", async () => {
  const link = await checkRoundTrip();
  await checkDamaged(mutate(pick([link, STORED])));
  const packed = deflateRawSync(pick(SCENARIOS), { level: below(10) });
  packed[below(2) === 0 ? below(8) : below(packed.length)] = below(256);
  await checkDamaged(linkOf(packed));
  if (below(30) === 0) await checkLimit();
});
