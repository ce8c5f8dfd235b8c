// The documentation as a code host shows it: no relative link leads nowhere.
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { deadInMarkdown } from "../../scripts/test/links.mjs";

test("no link of the documentation leads nowhere", () => {
  const docs = readdirSync("docs").filter((name) => name.endsWith(".md"));
  const files = ["README.md", "ARCHITECTURE.md", ...docs.map((name) => `docs/${name}`)];
  expect(files.length).toBeGreaterThan(15);
  expect(deadInMarkdown(files)).toEqual([]);
});
