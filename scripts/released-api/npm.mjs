// Compares a built npm package with the snapshot of a release.
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { join, posix } from "node:path";
import { ROOT } from "../lib/stages.mjs";
import { declarationBreaks } from "./declarations.mjs";
import { elementBreaks } from "./elements.mjs";
import { filesIn, writeFiles } from "./releases.mjs";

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

/** The files of a whole snapshot. @param {string} built The package's folder. */
export function snapshotOf(built) {
  const types = [...filesIn([join(built, "dist/types")])];
  /** @type {{ exports: unknown }} */
  const { exports } = json(built, "package.json");
  const entries = JSON.stringify({ exports }, undefined, 2).replaceAll("./dist/types/", "./types/");
  return new Map(types.map(([path, content]) => [join("types", path), content]))
    .set("elements.json", readFileSync(join(built, "custom-elements.json"), "utf8"))
    .set("exports.json", `${entries}\n`);
}

/** @param {string} snapshot The folder of a whole snapshot. @param {string} built The package's folder. */
function snapshotBreaks(snapshot, built) {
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

/**
 * What a program written against a release would miss in the built package.
 * @param {string[]} folders Those in tests/compat/npm, from the oldest up to that release's.
 * @param {string} built The package's folder.
 */
export function packageBreaks(folders, built) {
  // Inside the repository, the declarations find the packages that they import.
  mkdirSync(join(ROOT, "target"), { recursive: true });
  const snapshot = mkdtempSync(join(ROOT, "target/released-npm-"));
  try {
    writeFiles(snapshot, filesIn(folders));
    return snapshotBreaks(snapshot, built);
  } finally {
    rmSync(snapshot, { recursive: true });
  }
}
