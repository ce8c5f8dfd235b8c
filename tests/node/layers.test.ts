// The page's folders use only those that come before them in the table of web/README.md.

import { globSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect, test } from "vitest";

const names = (cell = "") => cell.split("`").filter((_, k) => k % 2 === 1);
const [table = ""] = readFileSync("web/README.md", "utf8").split("\n## ");
const ORDER = table.split("\n").flatMap((row) => {
  const [, first, second] = row.split("|");
  return names(first).flatMap((folder) => [
    ...names(second).map((it) => `${folder}/${it}`),
    folder,
  ]);
});
const rankOf = (path: string) => ORDER.findIndex((it) => `${path}/`.startsWith(`${it}/`));

const FILES = globSync("**/*.{js,ts}", {
  cwd: "web",
  exclude: ["generated/**", "public/**", "embed-loader*"],
}).map((name) => name.replaceAll("\\", "/"));

/** The files of the page that a module imports, fetches on demand or starts as a worker. */
function used(file: string, source: string) {
  return [...source.matchAll(/(?:from |import |import\(|new URL\()\s*"(\.[^"]+)"/g)]
    .map(([, path = ""]) => posix.join(posix.dirname(file), path).replace(/\.js$/, ".ts"))
    .filter((path) => !/^(?:generated|\.\.)\//.test(path));
}

const violations = (file: string, source: string) =>
  used(file, source)
    .filter((path) => rankOf(path) > rankOf(file))
    .map((path) => `${file} uses ${path}`);

test("every module has its place in the order", () => {
  expect(FILES.length).toBeGreaterThan(300);
  expect(FILES.filter((file) => rankOf(file) < 0)).toEqual([]);
  // A new feature must not slip in as one of the layer's own files.
  const features = FILES.filter((file) => /^player\/(?:features|views)\//.test(file));
  expect(features.filter((file) => ORDER[rankOf(file)]?.split("/").length !== 3)).toEqual([]);
});

test("no module uses a later one", () => {
  expect(FILES.flatMap((file) => violations(file, readFileSync(`web/${file}`, "utf8")))).toEqual(
    [],
  );
});

test("a type or a module that is fetched on demand counts too", () => {
  const source = 'import type { A } from "../element/a.js";\nimport(\n  "../../site/b.js");';
  expect(violations("player/controls/c.ts", source)).toHaveLength(2);
});
