// The releases in tests/compat, each of which stores only what differs from those before it.
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "../lib/stages.mjs";

export const COMPAT = join(ROOT, "tests/compat");

/** The released commits, oldest first. */
export const RELEASES = readFileSync(join(COMPAT, "releases.txt"), "utf8").trim().split("\n");

/** The contents of files, by their path within a folder. @typedef {Map<string, string>} Files */

/** The files in these folders. A later folder's file replaces an earlier one's, and a folder that
 * does not exist has none.
 * @param {string[]} folders @returns {Files} */
export function filesIn(folders) {
  /** @type {Files} */
  const files = new Map();
  for (const folder of folders.filter((it) => existsSync(it)))
    for (const path of readdirSync(folder, { recursive: true, encoding: "utf8" }).toSorted())
      if (statSync(join(folder, path)).isFile())
        files.set(path, readFileSync(join(folder, path), "utf8"));
  return files;
}

/** The files that are new or have changed. @param {Files} files @param {Files} earlier @returns {Files} */
export const changedFiles = (files, earlier) =>
  new Map([...files].filter(([path, content]) => earlier.get(path) !== content));

/** @param {string} folder @param {Files} files */
export function writeFiles(folder, files) {
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}
