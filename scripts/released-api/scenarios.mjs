// The released scenarios in tests/compat/scenarios, with one file for each release. An entry is the
// line `-- NAME DIGEST HASH --`, followed by the scenario unless the catalogue has it unchanged.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { noteIn } from "../../web/shared/scenario-source.js";
import { allProtocols, PROTOCOLS } from "../lib/protocols.mjs";
import { ROOT } from "../lib/stages.mjs";
import { COMPAT, filesIn, RELEASES } from "./releases.mjs";

/** `copy` is empty if the catalogue has the scenario.
 * @typedef {{ name: string, digest: string, hash: string, copy: string }} Entry */

/** @param {string} release */
const fileOf = (release) => join(COMPAT, "scenarios", `${release}.txt`);

/** @param {string} text */
const hashOf = (text) => createHash("sha256").update(text).digest("hex").slice(0, 16);

/** @param {string} release @returns {Entry[]} */
export function entriesOf(release) {
  const content = existsSync(fileOf(release)) ? readFileSync(fileOf(release), "utf8") : "";
  return content
    .split(/^-- /m)
    .slice(1)
    .map((entry) => {
      const [name = "", digest = "", hash = ""] = entry.split(" ", 3);
      return { name, digest, hash, copy: entry.slice(entry.indexOf("\n") + 1) };
    });
}

/** @param {string} release @param {Entry[]} entries */
function write(release, entries) {
  const parts = entries.map((it) => `-- ${it.name} ${it.digest} ${it.hash} --\n${it.copy}`);
  writeFileSync(fileOf(release), parts.join(""));
}

/** Today's scenarios, by name. @returns {Map<string, string>} */
function catalogue() {
  const folders = allProtocols().map(({ folder }) => resolve(ROOT, PROTOCOLS, folder, "scenarios"));
  const files = [...filesIn(folders)].filter(([path]) => path.endsWith(".hb"));
  return new Map(files.map(([path, text]) => [basename(path, ".hb"), text]));
}

/** Lists the scenarios of the catalogue that no earlier release has, and returns their number.
 * @param {string} release @returns {number} */
export function recordScenarios(release) {
  const earlier = RELEASES.slice(0, RELEASES.indexOf(release)).flatMap(entriesOf);
  const known = new Set(earlier.map(({ hash }) => hash));
  const entries = [...catalogue()]
    .map(([name, text]) => {
      const [pin = ""] = text.split("\n").flatMap((line) => noteIn(line, "digest") ?? []);
      return { name, digest: pin.split(" ")[0] ?? "", hash: hashOf(text), copy: "" };
    })
    .filter(({ hash }) => !known.has(hash));
  write(release, entries);
  return entries.length;
}

/** @param {...string} words */
const git = (...words) => execFileSync("git", words, { cwd: ROOT, encoding: "utf8" });

/** @param {string} release @param {string} name @returns {string} */
function fromHistory(release, name) {
  const paths = git("ls-tree", "-r", "--name-only", release, "core").split("\n");
  return git("show", `${release}:${paths.find((it) => it.endsWith(`/scenarios/${name}.hb`))}`);
}

/** Stores a copy of each released scenario that has changed in the catalogue, and removes the copies
 * that are no longer needed. Returns the number of new copies. @returns {number} */
export function updateCopies() {
  const today = catalogue();
  let added = 0;
  for (const release of RELEASES) {
    const entries = entriesOf(release);
    for (const entry of entries) {
      if (hashOf(today.get(entry.name) ?? "") === entry.hash) entry.copy = "";
      else if (entry.copy === "")
        [entry.copy, added] = [fromHistory(release, entry.name), added + 1];
    }
    write(release, entries);
  }
  return added;
}
