// The element's manifest and the tables in the package's README are generated from its source.
// These tests check that they are up to date, and that the code matches them.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { declared, README, readme } from "../../scripts/build/manifest.mjs";
import { HappensBefore } from "../../web/embed.js";
import { readSettings } from "../../web/widget/settings.js";

const { attributes, members } = declared();
const names = (parts: readonly { name: string }[]) => parts.map(({ name }) => name).toSorted();

test("the README's tables are up to date", () => {
  expect(readFileSync(README, "utf8")).toBe(readme());
});

test("the element listens to every attribute that is documented, and to no other", () => {
  expect(names(attributes)).toEqual([...HappensBefore.observedAttributes].toSorted());
});

test("every property and method is documented", () => {
  const callbacks = /Callback$|^constructor$|^addEventListener$/;
  const own = Object.getOwnPropertyNames(HappensBefore.prototype);
  expect(names(members.filter((member) => !member.static))).toEqual(
    own.filter((name) => !callbacks.test(name)).toSorted(),
  );
  for (const { name, description = "" } of members) expect(description, name).not.toBe("");
});

test("each documented default applies when the attribute is missing", () => {
  const without = readSettings(() => null);
  const written = new Map(attributes.map((known) => [known.name, known.default ?? null]));
  expect(readSettings((name) => written.get(name) ?? null)).toEqual(without);
});
