// Compares a built npm package with the snapshot of a release.
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { declarationBreaks } from "./declarations.mjs";
import { elementBreaks } from "./elements.mjs";

/** @param {string} folder @param {string} name */
const json = (folder, name) => JSON.parse(readFileSync(join(folder, name), "utf8"));

/** What a manifest exports: files with declarations, and plain files. @param {string} folder @param {string} name */
function exportsOf(folder, name) {
  /** @type {{ exports: Record<string, string | { types: string }> }} */
  const { exports } = json(folder, name);
  /** @type {Map<string, string>} */
  const typed = new Map();
  /** @type {string[]} */
  const plain = [];
  for (const [subpath, target] of Object.entries(exports)) {
    const specifier = posix.join("happens-before", subpath);
    if (typeof target === "string") plain.push(specifier);
    else typed.set(specifier, join(folder, target.types));
  }
  return { typed, plain };
}

/** @param {string} snapshot A folder in tests/compat/npm. @param {string} built The package's folder. */
export function packageBreaks(snapshot, built) {
  const released = exportsOf(snapshot, "exports.json");
  const current = exportsOf(built, "package.json");
  return [
    ...released.plain
      .filter((name) => !current.plain.includes(name))
      .map((name) => `${name} was removed`),
    ...declarationBreaks(released.typed, current.typed),
    ...elementBreaks(json(snapshot, "elements.json"), json(built, "custom-elements.json")),
  ];
}
